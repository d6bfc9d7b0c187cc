package mutants;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import labkit.grader.grades.ShortHash;
import labkit.verdict.WantedFiles;
import labkit.verdict.WorkerSetup.Minimization;

/** The timeline of a mutant's failure, for {@code make code-clicks}. */
public record TimelineSample(String mutant, Path page, List<Lines> faultyMethods, boolean isCited) {

  public record Lines(String file, long first, long last) {}

  /** The mutants of Labs 3 and 4 whose bug is in a method, in a fixed but arbitrary order. */
  public static Stream<PatchedSolution> mutants(boolean isHeldOut) {
    return Catalog.mutants().stream()
        .filter(it ->
            it.detector().failsWithoutRaceDetection()
                && Citations.isHeldOut(it.title()) == isHeldOut)
        .filter(it -> List.of("3", "4").contains(it.detector().lab().part()))
        .sorted(Comparator.comparing(it -> ShortHash.of(it.title())))
        .filter(it -> !Citations.faultyMethods(it).isEmpty());
  }

  public static TimelineSample of(PatchedSolution mutant, Path folder) throws IOException {
    Path page = folder.resolve(mutant.title() + ".html");
    Files.deleteIfExists(page);
    MutantSearch search =
        MutantSearch.run(
            mutant,
            MutantSearch.Plan.report(mutant, MutantSearch.LAST_SEED, Minimization.NONE),
            WantedFiles.pageOnly(page));
    List<Lines> faulty = new ArrayList<>();
    for (Citations.Method method : Citations.faultyMethods(mutant)) {
      SourceMethod.allIn(mutant.source(method.file())).stream()
          .filter(it -> it.name().equals(method.name()))
          .forEach(
              it -> faulty.add(new Lines(method.file().toString(), it.firstLine(), it.lastLine())));
    }
    return new TimelineSample(
        mutant.title(),
        page,
        faulty,
        search.citations().filter(Citations::citesFaultyMethod).isPresent());
  }
}
