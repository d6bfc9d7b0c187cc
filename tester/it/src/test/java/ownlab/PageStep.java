package ownlab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * What a reader does with a code block of the page. The paragraph before the block names the file.
 */
public sealed interface PageStep {

  /** Creates a file: a block of Java. */
  record Create(Path file, String text) implements PageStep {}

  /** Adds lines to the end of a file: a block without a language. */
  record Append(Path file, String lines) implements PageStep {}

  /** Replaces lines of a file: a block of "diff". */
  record Edit(Path file, String old, String replacement) implements PageStep {}

  /**
   * Types a command: a block of "console".
   *
   * @param line the line of the page
   */
  record Type(int line, String command, List<String> printed) implements PageStep {}

  Pattern BLOCK =
      Pattern.compile(
          "(?ms)^(?<before>(?:(?!```)[^\n]+\n)*)\n?```(?<language>\\w*)\n(?<text>.*?)^```$");
  Pattern FILE = Pattern.compile("`([\\w.-]+(?:/[\\w.-]+)+)`");

  /** The steps of a page, in its order. */
  static List<PageStep> in(Path page) throws IOException {
    String text = Files.readString(page);
    List<PageStep> steps = new ArrayList<>();
    BLOCK
        .matcher(text)
        .results()
        .forEach((MatchResult block) -> {
          int line = (int) text.substring(0, block.start("text")).lines().count() + 1;
          steps.add(of(line, block));
        });
    return steps;
  }

  private static PageStep of(int line, MatchResult block) {
    String text = block.group("text");
    return switch (block.group("language")) {
      case "java" -> new Create(file(line, block), text);
      case "" -> new Append(file(line, block), text);
      case "diff" -> new Edit(file(line, block), marked('-', text), marked('+', text));
      case "console" -> {
        List<String> lines = text.lines().toList();
        yield new Type(line, lines.getFirst().substring(2), lines.subList(1, lines.size()));
      }
      default -> throw new IllegalArgumentException("line " + line + ": nobody reads this block");
    };
  }

  private static Path file(int line, MatchResult block) {
    return FILE.matcher(block.group("before"))
        .results()
        .findFirst()
        .map(name -> Path.of(name.group(1)))
        .orElseThrow(
            () -> new IllegalArgumentException("line " + line + ": no file is named before it"));
  }

  private static String marked(char mark, String text) {
    StringBuilder lines = new StringBuilder();
    text.lines()
        .filter(line -> line.charAt(0) == mark)
        .forEach(line -> lines.append(line.substring(1)).append('\n'));
    return lines.toString();
  }
}
