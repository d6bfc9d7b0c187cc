package mutants;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import labkit.explain.code.Clue;
import org.apache.commons.lang3.Validate;

/**
 * {@code make clue-weights}: fits the {@link Clue}s' weights to the clues that {@code make mutants}
 * has left in target/. This is a conditional logistic regression, which maximizes the share of the
 * odds that falls on the faulty methods' lines. Held-out mutants are only scored.
 */
final class ClueWeights {
  static final String FILE = "clues.tsv";

  private static final int ITERATIONS = 1000;
  private static final double LEARNING_RATE = 0.5;

  /** Of the Gaussian prior, which keeps a rare clue's weight finite. */
  private static final double VARIANCE = 16;

  @SuppressWarnings("ArrayRecordComponent") // never compared or changed
  record Line(String method, boolean isFaulty, double[] clues) {
    double odds(double[] weights) {
      double sum = 0;
      for (int i = 0; i < weights.length; i++) {
        sum += weights[i] * clues[i];
      }
      return Math.exp(sum);
    }
  }

  /** The lines that ran before one failure. */
  record Example(List<Line> lines) {
    boolean isHit(double[] weights) {
      Map<String, Double> odds = new HashMap<>();
      lines.forEach(it -> odds.merge(it.method, it.odds(weights), Double::sum));
      return odds.entrySet().stream()
          .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
          .limit(Citations.MAX_METHODS)
          .anyMatch(best ->
              lines.stream().anyMatch(it -> it.isFaulty && it.method.equals(best.getKey())));
    }

    private void addGradient(double[] weights, double[] gradient) {
      double all = lines.stream().mapToDouble(it -> it.odds(weights)).sum();
      double faulty =
          lines.stream().filter(Line::isFaulty).mapToDouble(it -> it.odds(weights)).sum();
      if (faulty == 0) {
        return; // no weights can find a method that has not run
      }
      for (Line line : lines) {
        double pull = line.odds(weights) * ((line.isFaulty ? 1 / faulty : 0) - 1 / all);
        for (int i = 0; i < weights.length; i++) {
          gradient[i] += pull * line.clues[i];
        }
      }
    }
  }

  private ClueWeights() {}

  public static void main(String[] arguments) throws Exception {
    TableOptions.run(arguments, ClueWeights::print);
  }

  private static int print(TableOptions options) throws IOException {
    List<Example> training = new ArrayList<>();
    List<Example> heldOut = new ArrayList<>();
    for (PatchedSolution mutant : options.selectedFailingMutants()) {
      if (Files.exists(mutant.folderOfItsLab().resolve(FILE))) {
        (Citations.isHeldOut(mutant.title()) ? heldOut : training).add(read(mutant));
      }
    }
    Validate.isTrue(!training.isEmpty(), "there are no clues to fit; run make mutants first");
    double[] current = Stream.of(Clue.values()).mapToDouble(it -> it.weight).toArray();
    double[] fitted = fit(training, current.length);
    System.out.printf(
        "| clue | in use | fitted to %d mutants |%n| --- | ---: | ---: |%n", training.size());
    for (int i = 0; i < fitted.length; i++) {
      System.out.printf(
          Locale.ROOT, "| %s | %.1f | %.1f |%n", Clue.values()[i], current[i], fitted[i]);
    }
    System.out.printf(
        "| faulty method among the first three, of %d held out | %d | %d |%n",
        heldOut.size(),
        heldOut.stream().filter(it -> it.isHit(current)).count(),
        heldOut.stream().filter(it -> it.isHit(fitted)).count());
    return 0;
  }

  /** Each row has a method with its package, a file's name, a line's number and the clues. */
  private static Example read(PatchedSolution mutant) throws IOException {
    Path folder = mutant.folderOfItsLab();
    Map<Path, List<SourceMethod>> faulty = new HashMap<>();
    for (Citations.Method method : Citations.faultyMethods(mutant)) {
      SourceMethod.allIn(Files.readString(PatchedSolution.sourcesIn(folder).resolve(method.file())))
          .stream()
          .filter(it -> it.name().equals(method.name()))
          .forEach(faulty.computeIfAbsent(method.file(), _ -> new ArrayList<>())::add);
    }
    List<Line> lines = new ArrayList<>();
    for (String row : Files.readAllLines(folder.resolve(FILE))) {
      String[] cells = row.split("\t", -1);
      boolean isFaulty =
          faulty.getOrDefault(Path.of(cells[0]).resolveSibling(cells[1]), List.of()).stream()
              .anyMatch(it -> it.contains(Integer.parseInt(cells[2])));
      lines.add(
          new Line(
              cells[0],
              isFaulty,
              Stream.of(cells).skip(3).mapToDouble(Double::parseDouble).toArray()));
    }
    return new Example(lines);
  }

  /** Gradient ascent from zero, so the same examples always give the same weights. */
  static double[] fit(List<Example> examples, int clueCount) {
    double[] weights = new double[clueCount];
    for (int round = 0; round < ITERATIONS; round++) {
      double[] gradient = new double[clueCount];
      examples.forEach(it -> it.addGradient(weights, gradient));
      for (int i = 0; i < clueCount; i++) {
        weights[i] += LEARNING_RATE * (gradient[i] - weights[i] / VARIANCE) / examples.size();
      }
    }
    return weights;
  }
}
