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
public record TimelineSample(String mutant, Path page, List<Lines> faultyMethods) {

  private static final List<Patch> DESIGN_PATCHES =
      Catalog.variants().stream().flatMap(it -> it.patches().stream()).toList();

  public record Lines(String file, long first, long last) {}

  /** The mutants of Labs 3 and 4 whose bug is in a method, in a fixed but arbitrary order. */
  public static Stream<PatchedSolution> mutants(boolean isHeldOut) {
    return Catalog.mutants().stream()
        .filter(it ->
            it.detector().failsWithoutRaceDetection()
                && GradeSample.isHeldOut(it.title()) == isHeldOut)
        .filter(it -> List.of("3", "4").contains(it.detector().lab().part()))
        .sorted(Comparator.comparing(it -> ShortHash.of(it.title())))
        .filter(it -> !faultyMethodsOf(it).isEmpty());
  }

  public static TimelineSample of(PatchedSolution mutant, Path folder) throws IOException {
    Path page = folder.resolve(mutant.title() + ".html");
    Files.deleteIfExists(page);
    MutantSearch _ =
        MutantSearch.run(
            mutant,
            MutantSearch.Plan.report(mutant, MutantSearch.LAST_SEED, Minimization.NONE),
            WantedFiles.pageOnly(page));
    return new TimelineSample(mutant.title(), page, faultyMethodsOf(mutant));
  }

  /** The methods that the bug changes or adds, as opposed to the design that it is planted in. */
  private static List<Lines> faultyMethodsOf(PatchedSolution mutant) {
    PatchedSolution design = PatchedSolution.of(mutant.base());
    for (Patch patch : mutant.patches()) {
      if (!DESIGN_PATCHES.contains(patch)) {
        break;
      }
      design = design.with(patch);
    }
    List<Lines> faulty = new ArrayList<>();
    for (String file : mutant.patches().stream().map(Patch::file).distinct().toList()) {
      List<String> unchanged =
          SourceMethod.allIn(design.source(Path.of(file))).stream()
              .map(SourceMethod::code)
              .toList();
      SourceMethod.allIn(mutant.source(Path.of(file))).stream()
          .filter(it -> !unchanged.contains(it.code()))
          .forEach(it -> faulty.add(new Lines(file, it.firstLine(), it.lastLine())));
    }
    return faulty;
  }
}
