package labkit.command;

import static org.apache.commons.text.StringEscapeUtils.escapeHtml4;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import labkit.ProjectLayout;
import labkit.files.FileTree;
import org.apache.commons.lang3.Strings;

/** A project's timelines, newest first, without the logs and code files beside them. */
record TimelineList(List<Page> pages) {

  private static final String EXTENSION = ".html";

  record Page(String fileName, long writtenMs) {

    /** Its URL, relative to the folder. */
    String link() {
      return URLEncoder.encode(fileName, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private String row() {
      String name = escapeHtml4(Strings.CS.removeEnd(fileName, EXTENSION));
      return "<tr><td><a href=\"%s\">%s</a><td>%tF %<tT %<tZ".formatted(link(), name, writtenMs);
    }
  }

  static TimelineList of(ProjectLayout project) throws IOException {
    return new TimelineList(
        FileTree.entries(project.timelines()).stream()
            .map(file -> new Page(String.valueOf(file.getFileName()), file.toFile().lastModified()))
            .filter(page -> page.fileName.endsWith(EXTENSION))
            .sorted(Comparator.comparingLong(Page::writtenMs).reversed())
            .toList());
  }

  Optional<Page> newest() {
    return pages.stream().findFirst();
  }

  String html() {
    return """
    <!doctype html>
    <html lang="en">
    <meta name="viewport" content="width=device-width">
    <meta name="color-scheme" content="light dark">
    <title>Timelines</title>
    <style>
    body { margin: 2rem; font-family: system-ui, sans-serif; }
    th, td { padding: 0.2rem 2rem 0.2rem 0; text-align: left; }
    </style>
    <h1>Timelines</h1>
    <table>
    <tr><th>Run<th>Written, newest first
    %s
    </table>
    """
        .formatted(pages.stream().map(Page::row).collect(Collectors.joining("\n")));
  }
}
