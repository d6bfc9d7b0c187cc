package mistakes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import mistakes.Detector.Symptom;

/** The mutants and correct variants, as defined in the resource folders mistakes and correct. */
public final class Catalog {

  private static final Path MUTANTS = Path.of("tester/it/src/test/resources/mistakes");
  private static final Path VARIANTS = Path.of("tester/it/src/test/resources/correct");
  private static final Path UNFINISHED = MUTANTS.resolve("unfinished.txt");

  private Catalog() {}

  /** The unpatched solutions, including the skeleton. */
  static List<PatchedSolution> bases() {
    return Arrays.stream(BaseSolution.values()).map(PatchedSolution::of).toList();
  }

  /** Correct solutions that differ from the reference. */
  public static List<PatchedSolution> variants() {
    return read(files(VARIANTS), bases());
  }

  /** Solutions that each lack one part of a lab. */
  static List<PatchedSolution> unfinished() {
    return read(List.of(UNFINISHED), bases());
  }

  /** Solutions that each have one planted bug, and name the test that catches it. */
  static List<PatchedSolution> mutants() {
    List<PatchedSolution> known = Stream.concat(bases().stream(), variants().stream()).toList();
    List<Path> files = new ArrayList<>(files(MUTANTS));
    files.remove(UNFINISHED);
    List<PatchedSolution> mutants = read(files, known);
    for (PatchedSolution mutant : mutants) {
      if (mutant.detector().test().isEmpty()) {
        throw new IllegalArgumentException(mutant + " needs a test:, warning: or race: line");
      }
    }
    return mutants;
  }

  /** The mutants that only the race detector catches. */
  static List<PatchedSolution> raceMutants() {
    return mutants().stream()
        .filter(mutant -> mutant.detector().symptom() == Symptom.RACE)
        .toList();
  }

  static List<PatchedSolution> nonRaceMutants() {
    return mutants().stream()
        .filter(mutant -> mutant.detector().symptom() != Symptom.RACE)
        .toList();
  }

  public static PatchedSolution mutant(String title) {
    return PatchedSolution.named(title, mutants());
  }

  private static List<Path> files(Path folder) {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.toString().endsWith(".txt")).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<PatchedSolution> read(List<Path> files, List<PatchedSolution> known) {
    List<PatchedSolution> all = new ArrayList<>(known);
    try {
      for (Path file : files) {
        all.addAll(CatalogFile.read(file, all));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return all.subList(known.size(), all.size());
  }
}
