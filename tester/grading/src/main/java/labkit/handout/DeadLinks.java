package labkit.handout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds links to missing files in the docs of a handout, the kit as students receive it. */
final class DeadLinks {

  private static final Pattern LINK = Pattern.compile("\\]\\(([^)#\\s]+)[^)]*\\)");
  private static final Pattern URL = Pattern.compile("[a-z]+:.*");

  private DeadLinks() {}

  static List<String> find(Path folder) throws IOException {
    List<String> notes = new ArrayList<>();
    for (Path file : HandoutWriter.markdownFilesIn(folder)) {
      for (MatchResult link : LINK.matcher(Files.readString(file)).results().toList()) {
        String target = link.group(1);
        if (!URL.matcher(target).matches()
            && Files.notExists(file.resolveSibling(target.replace("%20", " ")))) {
          notes.add(
              "note: %s links to %s, which is not in the handout; put your own pages in src/handout/docs"
                  .formatted(folder.relativize(file), target));
        }
      }
    }
    return notes;
  }
}
