package labkit.runner;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import labkit.ProjectLayout;
import labkit.events.OneLine;
import labkit.files.FileTree;
import labkit.usercode.ClassList;
import labkit.usercode.SolutionSource;
import labkit.workers.CoverageRecorder;
import org.jacoco.core.analysis.Analyzer;
import org.jacoco.core.analysis.CoverageBuilder;
import org.jacoco.core.analysis.IBundleCoverage;
import org.jacoco.core.analysis.IClassCoverage;
import org.jacoco.core.analysis.ICounter;
import org.jacoco.core.analysis.ILine;
import org.jacoco.core.analysis.ISourceFileCoverage;
import org.jacoco.core.tools.ExecFileLoader;
import org.jacoco.report.FileMultiReportOutput;
import org.jacoco.report.IReportVisitor;
import org.jacoco.report.ISourceFileLocator;
import org.jacoco.report.html.HTMLFormatter;
import org.jspecify.annotations.Nullable;

/**
 * {@code COVER=1}: says which of the solution's lines and branches a command's runs never reached.
 */
public final class CoverageReport {

  private static final int MAX_PLACES = 10;
  private static final int MAX_QUOTE_LENGTH = 70;
  private static final int TAB_WIDTH = 4;
  private static final String SCRATCH_NAME = ".running-" + UUID.randomUUID();

  /**
   * Consecutive lines that never ran, or one line that did but has a branch that was never taken.
   *
   * @param instructions how many never ran; zero for a branch
   */
  private record Place(
      ISourceFileCoverage file, int first, int last, int instructions, String quote) {
    /** One other line may lead to the throw, such as a {@code catch}. */
    boolean onlyThrows(Set<Integer> throwing) {
      return throwing.contains(last)
          && IntStream.range(first, last).filter(it -> !throwing.contains(it)).count() <= 1;
    }

    @Override
    public String toString() {
      String lines = first == last ? String.valueOf(first) : first + "-" + last;
      String what = instructions == 0 ? "has an untaken branch" : "never ran";
      return "    %s:%s %s | %s"
          .formatted(file.getName(), lines, what, OneLine.of(quote, MAX_QUOTE_LENGTH));
    }
  }

  private final Path scratch;
  private final Path pages;

  /** The report's pages go in a folder with this name. */
  public CoverageReport(ProjectLayout project, String name) {
    scratch = scratchFolder(project);
    pages = scratch.resolveSibling(name);
  }

  /** Holds this command's data until the report is written. */
  public static Path scratchFolder(ProjectLayout project) {
    return project.target().resolve("coverage").resolve(SCRATCH_NAME);
  }

  /** What makes a worker record for this command's report. */
  public static String workerOption(ProjectLayout project) {
    return CoverageRecorder.optionFor(scratchFolder(project));
  }

  /**
   * Writes the pages, and returns the summary. Call it once the workers have exited.
   *
   * @param isTested selects the packages that the runs were meant to test, whose gaps come first
   */
  public List<String> write(Path classes, Predicate<String> isTested) throws IOException {
    ExecFileLoader data = new ExecFileLoader();
    for (Path file : FileTree.entries(Files.createDirectories(scratch))) {
      if (file.toString().endsWith(".exec")) {
        data.load(file.toFile());
      }
    }
    CoverageBuilder coverage = new CoverageBuilder();
    Analyzer analyzer = new Analyzer(data.getExecutionDataStore(), coverage);
    for (String name : ClassList.SOLUTION.readIn(classes)) {
      analyzer.analyzeClass(classFile(classes, name), name);
    }
    IBundleCoverage bundle = coverage.getBundle("Your code");
    Sources sources = new Sources(classes);
    writePages(bundle, data, sources);
    List<Place> places = new ArrayList<>();
    for (ISourceFileCoverage file : coverage.getSourceFiles()) {
      Set<Integer> throwing = new HashSet<>();
      for (IClassCoverage type : coverage.getClasses()) {
        if (type.getPackageName().equals(file.getPackageName())
            && file.getName().equals(type.getSourceFileName())) {
          throwing.addAll(throwingLines(classFile(classes, type.getName())));
        }
      }
      placesIn(file, sources).stream().filter(it -> !it.onlyThrows(throwing)).forEach(places::add);
    }
    FileTree.delete(scratch);
    places.sort(
        Comparator.comparing((Place it) -> !isTested.test(it.file.getPackageName()))
            .thenComparing(Place::instructions, Comparator.reverseOrder())
            .thenComparing(it -> it.file.getName())
            .thenComparingInt(Place::first));
    return summarize(bundle, places);
  }

  private static byte[] classFile(Path classes, String name) throws IOException {
    return Files.readAllBytes(classes.resolve(name + ".class"));
  }

  /** The lines that lead straight to a throw. Correct code never fails its own assertions. */
  private static Set<Integer> throwingLines(byte[] classFile) {
    Set<Integer> throwing = new HashSet<>();
    List<Integer> sinceJump = new ArrayList<>();
    int line = 0;
    for (MethodModel method : ClassFile.of().parse(classFile).methods()) {
      for (CodeElement element : method.code().map(CodeModel::elementList).orElse(List.of())) {
        switch (element) {
          case LineNumber number -> line = number.line();
          case ThrowInstruction _ -> {
            throwing.addAll(sinceJump);
            sinceJump.clear();
          }
          case BranchInstruction _, ReturnInstruction _ -> sinceJump.clear();
          // javac's own handlers, as for finally, rethrow without creating an exception.
          case NewObjectInstruction _ -> sinceJump.add(line);
          case Instruction _ when !sinceJump.isEmpty() -> sinceJump.add(line);
          default -> {}
        }
      }
    }
    return throwing;
  }

  private void writePages(IBundleCoverage bundle, ExecFileLoader data, Sources sources)
      throws IOException {
    FileTree.delete(pages);
    IReportVisitor html =
        new HTMLFormatter().createVisitor(new FileMultiReportOutput(pages.toFile()));
    html.visitInfo(
        data.getSessionInfoStore().getInfos(), data.getExecutionDataStore().getContents());
    html.visitBundle(bundle, sources);
    html.visitEnd();
  }

  private static List<Place> placesIn(ISourceFileCoverage file, Sources sources) {
    List<String> text =
        sources.textOf(file.getPackageName(), file.getName()).orElse("").lines().toList();
    List<Place> places = new ArrayList<>();
    Place open = null; // at the previous line that has code
    for (int number = file.getFirstLine(); number > 0 && number <= file.getLastLine(); number++) {
      ILine line = file.getLine(number);
      if (line.getStatus() == ICounter.EMPTY) {
        continue;
      }
      int missed =
          line.getStatus() == ICounter.NOT_COVERED
              ? line.getInstructionCounter().getMissedCount()
              : 0;
      String quote = number <= text.size() ? text.get(number - 1).strip() : "";
      Place here = new Place(file, number, number, missed, quote);
      if (missed > 0 && open != null) {
        places.removeLast(); // a branch that leads here says nothing more
        if (open.instructions > 0) {
          here = new Place(open.file, open.first, number, open.instructions + missed, open.quote);
        }
      }
      open = missed > 0 || line.getBranchCounter().getMissedCount() > 0 ? here : null;
      if (open != null) {
        places.add(open);
      }
    }
    return places;
  }

  private List<String> summarize(IBundleCoverage bundle, List<Place> places) {
    ICounter lines = bundle.getLineCounter();
    ICounter branches = bundle.getBranchCounter();
    List<String> summary = new ArrayList<>();
    summary.add(
        "coverage: the runs reached %d of %d lines of your code, and %d of %d branches"
            .formatted(
                lines.getCoveredCount(),
                lines.getTotalCount(),
                branches.getCoveredCount(),
                branches.getTotalCount()));
    places.stream().limit(MAX_PLACES).forEach(place -> summary.add(place.toString()));
    String more =
        places.size() > MAX_PLACES
            ? "these are %d of %d gaps; ".formatted(MAX_PLACES, places.size())
            : "";
    summary.add("    %sopen %s".formatted(more, pages.resolve("index.html")));
    return summary;
  }

  /** The copies that were compiled, because the originals may have been edited since. */
  private record Sources(Path classes) implements ISourceFileLocator {
    Optional<String> textOf(String internalPackage, String file) {
      return SolutionSource.copyOfFile(classes, internalPackage.replace('/', '.'), file);
    }

    @Override
    public @Nullable Reader getSourceFile(String internalPackage, String file) {
      return textOf(internalPackage, file).map(StringReader::new).orElse(null);
    }

    @Override
    public int getTabWidth() {
      return TAB_WIDTH;
    }
  }
}
