package mistakes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import mistakes.Finder.Sign;

/** The solutions that the text files in the resource folders mistakes and correct describe. */
public final class Catalogue {

  private static final Path MISTAKES = Path.of("tester/it/src/test/resources/mistakes");
  private static final Path VARIANTS = Path.of("tester/it/src/test/resources/correct");
  private static final Path UNFINISHED = MISTAKES.resolve("unfinished.txt");

  private Catalogue() {}

  /** The solutions without changes, and the skeleton. */
  static List<EditedSolution> bases() {
    return Arrays.stream(Base.values()).map(EditedSolution::of).toList();
  }

  /** Solutions that are correct and differ from the reference. */
  public static List<EditedSolution> variants() {
    return read(files(VARIANTS), bases());
  }

  /** Solutions without one part of a lab. */
  static List<EditedSolution> unfinished() {
    return read(List.of(UNFINISHED), bases());
  }

  /** Solutions with a mistake, which a test finds. */
  static List<EditedSolution> mistakes() {
    List<EditedSolution> known = Stream.concat(bases().stream(), variants().stream()).toList();
    List<Path> files = new ArrayList<>(files(MISTAKES));
    files.remove(UNFINISHED);
    List<EditedSolution> mistakes = read(files, known);
    for (EditedSolution mistake : mistakes) {
      if (mistake.finder().test().isEmpty()) {
        throw new IllegalArgumentException(mistake + " has no line test:, warning: or race:");
      }
    }
    return mistakes;
  }

  /** The mistakes that only show if data races are looked for. */
  static List<EditedSolution> dataRaces() {
    return mistakes().stream().filter(it -> it.finder().sign() == Sign.RACE).toList();
  }

  static List<EditedSolution> otherMistakes() {
    return mistakes().stream().filter(it -> it.finder().sign() != Sign.RACE).toList();
  }

  /** The mistake of that title. */
  public static EditedSolution mistake(String title) {
    return EditedSolution.named(title, mistakes());
  }

  private static List<Path> files(Path folder) {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.toString().endsWith(".txt")).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<EditedSolution> read(List<Path> files, List<EditedSolution> known) {
    List<EditedSolution> all = new ArrayList<>(known);
    try {
      for (Path file : files) {
        all.addAll(SolutionFile.read(file, all));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return all.subList(known.size(), all.size());
  }
}
