package labkit.runner.workers;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import labkit.report.RunFiles;
import labkit.script.ScriptFile;

/** Searches for the few lines of a script that its failure needs. */
final class ShorterScript {

  private static final int MAX_RUNS = 300;
  private static final String ENDING = "-short";
  private static final String WAIT = "wait ";

  private final Function<ScriptFile, Optional<String>> failureOf;
  private int runs;

  /**
   * @param failureOf runs a script; has the same text for similar failures, and none if it passes
   */
  ShorterScript(Function<ScriptFile, Optional<String>> failureOf) {
    this.failureOf = failureOf;
  }

  /** Writes the shorter script, and returns lines that say so; empty if the script passes now. */
  Optional<List<String>> of(ScriptFile script) {
    List<String> all = script.actions();
    return failureOf
        .apply(with(script, all))
        .map(failure -> lines(script, all.size(), joinWaits(needed(script, all, failure))));
  }

  private List<String> needed(ScriptFile script, List<String> all, String failure) {
    ListReduction<String> reduction =
        new ListReduction<>(
            all,
            some -> {
              runs++;
              return failureOf.apply(with(script, some)).filter(failure::equals).map(_ -> some);
            },
            () -> runs >= MAX_RUNS);
    reduction.removeChunks();
    return reduction.smallest();
  }

  private static ScriptFile with(ScriptFile script, List<String> lines) {
    return new ScriptFile(script.name(), String.join("\n", lines) + "\n");
  }

  /** The lines with one wait in place of several, one after another. */
  private static List<String> joinWaits(List<String> lines) {
    List<String> joined = new ArrayList<>();
    for (String line : lines) {
      boolean isLonger =
          line.startsWith(WAIT) && !joined.isEmpty() && joined.getLast().startsWith(WAIT);
      joined.add(isLonger ? WAIT + seconds(joined.removeLast()).add(seconds(line)) : line);
    }
    return joined;
  }

  private static BigDecimal seconds(String wait) {
    return new BigDecimal(wait.substring(WAIT.length()).strip());
  }

  private List<String> lines(ScriptFile script, int all, List<String> needed) {
    if (needed.size() == all) {
      return List.of("why: the failure needs every line of the script");
    }
    List<String> lines = new ArrayList<>();
    lines.add("why: the failure needs only %d of %d lines:".formatted(needed.size(), all));
    needed.forEach(line -> lines.add("  " + line));
    String name = script.test().endsWith(ENDING) ? script.test() : script.test() + ENDING;
    Path file = RunFiles.FOLDER.resolve(name + ScriptFile.ENDING);
    try {
      Files.createDirectories(RunFiles.FOLDER);
      Files.write(file, needed);
      lines.add("  Saved the shortened script as " + file);
    } catch (IOException e) {
      lines.add("  Could not write %s: %s".formatted(file, e));
    }
    return lines;
  }
}
