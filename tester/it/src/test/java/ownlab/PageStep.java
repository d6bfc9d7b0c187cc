package ownlab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * What the reader does with one code block in docs/authors/own-lab.md. The paragraph before the
 * block names the file that it applies to.
 */
public sealed interface PageStep {

  /** A "java" block creates a file. */
  record Create(Path file, String text) implements PageStep {}

  /** A block without a language is appended to a file. */
  record Append(Path file, String lines) implements PageStep {}

  /** A "diff" block replaces lines in a file. */
  record Edit(Path file, String old, String replacement) implements PageStep {}

  /**
   * A "console" block runs a command.
   *
   * @param line the block's line number in the page
   */
  record Run(int line, String command, List<String> expectedOutput) implements PageStep {}

  Pattern BLOCK =
      Pattern.compile(
          "(?ms)^(?<before>(?:(?!```)[^\n]+\n)*)\n?```(?<language>\\w*)\n(?<text>.*?)^```$");
  Pattern FILE = Pattern.compile("`([\\w.-]+(?:/[\\w.-]+)+)`");

  /** Reads a page's steps, in order. */
  static List<PageStep> readAll(Path page) throws IOException {
    String text = Files.readString(page);
    List<PageStep> steps = new ArrayList<>();
    BLOCK
        .matcher(text)
        .results()
        .forEach((MatchResult block) -> {
          int line = (int) text.substring(0, block.start("text")).lines().count() + 1;
          steps.add(parse(line, block));
        });
    return steps;
  }

  private static PageStep parse(int line, MatchResult block) {
    String text = block.group("text");
    return switch (block.group("language")) {
      case "java" -> new Create(file(line, block), text);
      case "" -> new Append(file(line, block), text);
      case "diff" ->
          new Edit(file(line, block), linesWithPrefix('-', text), linesWithPrefix('+', text));
      case "console" -> {
        List<String> lines = text.lines().toList();
        yield new Run(line, lines.getFirst().substring(2), lines.subList(1, lines.size()));
      }
      default ->
          throw new IllegalArgumentException("line " + line + ": unknown kind of code block");
    };
  }

  private static Path file(int line, MatchResult block) {
    return FILE.matcher(block.group("before"))
        .results()
        .findFirst()
        .map(name -> Path.of(name.group(1)))
        .orElseThrow(() ->
            new IllegalArgumentException("line " + line + ": no file is named before the block"));
  }

  private static String linesWithPrefix(char prefix, String text) {
    StringBuilder lines = new StringBuilder();
    text.lines()
        .filter(line -> line.charAt(0) == prefix)
        .forEach(line -> lines.append(line.substring(1)).append('\n'));
    return lines.toString();
  }
}
