package labkit.handout;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import javax.annotation.processing.AbstractProcessor;
import javax.annotation.processing.RoundEnvironment;
import javax.annotation.processing.SupportedAnnotationTypes;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.cluster.raft.PlaysScript;
import labkit.files.SourceText;
import labkit.solution.KitFiles;

/** Finds the scripts that only private or withheld tests play. They are part of those tests. */
final class PrivateScripts {

  /** A Unicode escape could spell the annotation's name too. */
  private static final Pattern MAY_PLAY_A_SCRIPT =
      Pattern.compile(PlaysScript.class.getSimpleName() + "|\\\\u");

  private PrivateScripts() {}

  /**
   * Call this once the handout has its tests. The paths are relative to the folder of scripts, and
   * may omit the scripts of other packages.
   */
  static Set<Path> find(ProjectLayout project, ProjectLayout handout, Set<String> packages)
      throws IOException {
    if (!mayHideAScript(project.testSources(), handout.testSources(), packages)) {
      return Set.of(); // the usual case, which needs no compiler
    }
    Set<Path> scripts = playedIn(project.testSources());
    scripts.removeAll(playedIn(handout.testSources()));
    return scripts;
  }

  /**
   * Whether the handout lacks all or part of a file that could play one of the packages' scripts.
   */
  private static boolean mayHideAScript(Path tests, Path published, Set<String> packages)
      throws IOException {
    for (Path file : SourceFiles.in(tests)) {
      Path name = tests.relativize(file);
      Path copy = published.resolve(name);
      if (packages.contains(KitFiles.labPackageOf(name))
          && file.toString().endsWith(".java")
          && (Files.notExists(copy) || Files.mismatch(file, copy) >= 0)
          && MAY_PLAY_A_SCRIPT.matcher(SourceText.of(file).text()).find()) {
        return true;
      }
    }
    return false;
  }

  /**
   * A script's name may be any constant expression, so this asks the compiler. It can evaluate
   * annotations without a solution to compile the tests against.
   */
  private static Set<Path> playedIn(Path root) throws IOException {
    List<JavaFileObject> sources = new ArrayList<>();
    for (Path file : SourceFiles.in(root)) {
      if (file.toString().endsWith(".java")) {
        sources.add(SimpleJavaFileObject.forSource(file.toUri(), SourceText.of(file).text()));
      }
    }
    Collector collector = new Collector();
    if (!sources.isEmpty()) {
      JavaCompiler.CompilationTask task =
          ToolProvider.getSystemJavaCompiler()
              .getTask(Writer.nullWriter(), null, _ -> {}, List.of("-proc:only"), null, sources);
      task.setProcessors(List.of(collector));
      Boolean _ = task.call(); // fails, because the solution is missing
      if (!collector.hasRun) {
        throw new UsageException(
            "the tests in %s have errors, so the kit cannot tell which scripts are private; fix them first"
                .formatted(root));
      }
    }
    return collector.scripts;
  }

  @SupportedAnnotationTypes("*")
  private static final class Collector extends AbstractProcessor {
    private final Set<Path> scripts = new TreeSet<>();
    private boolean hasRun;

    @Override
    public SourceVersion getSupportedSourceVersion() {
      return SourceVersion.latest();
    }

    @Override
    public boolean process(Set<? extends TypeElement> annotations, RoundEnvironment round) {
      hasRun = true;
      for (Element test : round.getElementsAnnotatedWith(PlaysScript.class)) {
        String folder =
            processingEnv.getElementUtils().getPackageOf(test).getQualifiedName().toString();
        scripts.add(
            Path.of(
                folder,
                Objects.requireNonNull(test.getAnnotation(PlaysScript.class)).value() + ".play"));
      }
      return false;
    }
  }
}
