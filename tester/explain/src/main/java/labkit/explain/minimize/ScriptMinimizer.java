package labkit.explain.minimize;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import labkit.files.GeneratedFolder;
import labkit.script.ScriptFile;
import labkit.viewer.RunFiles;
import org.apache.commons.lang3.Strings;

/** Shrinks a failing script (a scenario of faults and requests) by removing unneeded lines. */
public final class ScriptMinimizer {

  private static final int MAX_RUNS = 300;
  private static final String MINIMIZED_SUFFIX = "-short";
  private static final String WAIT = "wait ";

  /** Runs a script, and returns a key that is equal for similar failures; empty if it passes. */
  private final Function<ScriptFile, Optional<String>> failureKeyOf;

  private int runs;

  public ScriptMinimizer(Function<ScriptFile, Optional<String>> failureKeyOf) {
    this.failureKeyOf = failureKeyOf;
  }

  /** Returns a report, and saves the script if it got shorter; empty if the script passes. */
  public Optional<List<String>> minimize(ScriptFile script) {
    List<String> all = script.actions();
    return failureKeyOf
        .apply(withLines(script, all))
        .map(failureKey -> mergeConsecutiveWaits(reduce(script, all, failureKey)))
        .map(needed -> saveAndDescribe(script, all.size(), needed));
  }

  private List<String> reduce(ScriptFile script, List<String> all, String failureKey) {
    Function<List<String>, Optional<List<String>>> reproduce =
        subset -> {
          runs++;
          Optional<String> key = failureKeyOf.apply(withLines(script, subset));
          return key.filter(failureKey::equals).map(_ -> subset);
        };
    ListReduction<String> reduction = new ListReduction<>(all, reproduce, () -> runs >= MAX_RUNS);
    reduction.removeChunks();
    return reduction.smallest();
  }

  private static ScriptFile withLines(ScriptFile script, List<String> lines) {
    return new ScriptFile(script.name(), String.join("\n", lines) + "\n");
  }

  private static List<String> mergeConsecutiveWaits(List<String> lines) {
    List<String> merged = new ArrayList<>();
    for (String line : lines) {
      boolean followsWait =
          line.startsWith(WAIT) && !merged.isEmpty() && merged.getLast().startsWith(WAIT);
      merged.add(followsWait ? WAIT + seconds(merged.removeLast()).add(seconds(line)) : line);
    }
    return merged;
  }

  private static BigDecimal seconds(String wait) {
    return new BigDecimal(wait.substring(WAIT.length()).strip());
  }

  private List<String> saveAndDescribe(ScriptFile script, int totalLines, List<String> needed) {
    if (needed.size() == totalLines) {
      return List.of("why: the failure needs every line of the script");
    }
    List<String> lines = new ArrayList<>();
    lines.add("why: the failure needs only %d of %d lines:".formatted(needed.size(), totalLines));
    needed.forEach(line -> lines.add("  " + line));
    String name = Strings.CS.appendIfMissing(script.testName(), MINIMIZED_SUFFIX);
    Path file = RunFiles.FOLDER.resolve(name + ScriptFile.EXTENSION);
    try {
      Files.createDirectories(RunFiles.FOLDER);
      GeneratedFolder generated = GeneratedFolder.open(RunFiles.FOLDER);
      file = generated.writableName(file);
      generated.record(Files.write(file, needed));
      lines.add("  Saved the shortened script as " + file);
    } catch (IOException e) {
      lines.add("  Could not write %s: %s".formatted(file, e));
    }
    return lines;
  }
}
