package handout;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.commons.lang3.StringUtils;

/** Finds broken references to the manual, in the kit's repository or in a handout. */
final class DocLinks {

  private static final Pattern LINK = Pattern.compile("\\]\\(([^):]+)\\)");
  private static final Pattern PAGE = Pattern.compile("(?<![\\w/])docs/[\\w/-]+\\.md");

  private DocLinks() {}

  /** The Markdown links whose file or heading does not exist. */
  static List<String> brokenLinks(Path page) throws IOException {
    List<String> broken = new ArrayList<>();
    for (MatchResult match : LINK.matcher(Files.readString(page)).results().toList()) {
      String link = match.group(1);
      String path = StringUtils.substringBefore(link, "#");
      String anchor = StringUtils.substringAfter(link, "#");
      Path target = path.isEmpty() ? page : page.resolveSibling(path);
      if (Files.notExists(target) || (!anchor.isEmpty() && !anchors(target).contains(anchor))) {
        broken.add(page + " links to " + link);
      }
    }
    return broken;
  }

  /** The lines of a file of any kind that name a page which is missing below {@code root}. */
  static List<String> missingPages(Path root, Path file) throws IOException {
    return Files.readAllLines(root.resolve(file), ISO_8859_1).stream()
        .filter(line -> line.contains("docs/")) // much faster than the pattern
        .filter(line ->
            PAGE.matcher(line).results().anyMatch(it -> Files.notExists(root.resolve(it.group()))))
        .map(line -> file + ": " + line.strip())
        .toList();
  }

  /** The anchors that GitHub generates for a page's headings. */
  private static Set<String> anchors(Path page) throws IOException {
    Set<String> anchors = new HashSet<>();
    Files.readAllLines(page).stream()
        .filter(line -> line.startsWith("#"))
        .map(line -> line.replaceFirst("^#+ *", "").toLowerCase(Locale.ROOT))
        .map(line -> line.replaceAll("[^\\w -]", "").replace(' ', '-'))
        .forEach(anchor -> {
          int duplicates = 0; // a repeated heading gets a numeric suffix
          while (!anchors.add(duplicates == 0 ? anchor : anchor + "-" + duplicates)) {
            duplicates++;
          }
        });
    return anchors;
  }
}
