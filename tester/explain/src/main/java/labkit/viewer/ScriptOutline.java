package labkit.viewer;

import java.util.ArrayList;
import java.util.List;

/**
 * A scenario script's comments, split into the captions that the HTML page shows in playback.
 *
 * @param question the opening comment, through its first line that ends with "?", if any
 * @param scenes the blocks of actions, which are separated by comments or blank lines
 * @param answer the closing comment
 */
public record ScriptOutline(String question, List<Scene> scenes, String answer) {

  /** A block of actions, with its first line's number (from 1) and the comment above it, if any. */
  public record Scene(int line, String caption) {}

  static ScriptOutline of(String source) {
    List<String> lines = source.lines().map(String::strip).toList();
    int questionEnd = questionEnd(lines);
    List<Scene> scenes = new ArrayList<>();
    List<String> comment = new ArrayList<>();
    boolean isInScene = false;
    for (int i = questionEnd; i < lines.size(); i++) {
      String line = lines.get(i);
      if (isComment(line)) {
        if (i > 0 && lines.get(i - 1).isEmpty()) {
          comment.clear();
        }
        comment.add(line);
      } else if (!line.isEmpty()) {
        if (!isInScene) {
          scenes.add(new Scene(i + 1, i > 0 && isComment(lines.get(i - 1)) ? text(comment) : ""));
        }
        comment.clear();
      }
      isInScene = !line.isEmpty() && !isComment(line);
    }
    return new ScriptOutline(text(lines.subList(0, questionEnd)), scenes, text(comment));
  }

  private static int questionEnd(List<String> lines) {
    int end = 0;
    while (end < lines.size() && isComment(lines.get(end))) {
      if (lines.get(end++).endsWith("?")) {
        break;
      }
    }
    return end;
  }

  private static boolean isComment(String line) {
    return line.startsWith("#");
  }

  private static String text(List<String> comment) {
    return String.join(" ", comment.stream().map(line -> line.replaceFirst("^#+\\s*", "")).toList())
        .strip();
  }
}
