package architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import javax.xml.parsers.DocumentBuilderFactory;
import labkit.files.FileTree;
import labkit.runner.ShellCommand;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * Builds the checkout as an editor's importer does: from each effective pom's source roots and
 * dependencies, with no plugin and no filter. Maven only resolves the dependencies.
 */
@Tag("long")
@Tag("concurrent")
class EffectivePomTest {

  /** Maven resolves one module for another only if it has reached test-compile. */
  private static final String RESOLVE =
      """
      sh build/kit maven -Pbench -Doutput='%1$s' -Dmaven.resources.skip -Dmaven.main.skip \
      -Dmaven.test.skip -Dexec.skip -Dassembly.skipAssembly test-compile \
      dependency:build-classpath -DincludeScope=%2$s \
      -Dmdep.outputFile='${project.build.directory}/%2$s.path' %3$s\
      """;

  @TempDir private static Path output;

  /** In the order of the build. */
  private static List<PomModule> modules;

  private record PomModule(
      Path sources, Path testSources, Path folder, boolean hasCompilerArguments) {

    static PomModule of(Element project) {
      Element build = child(project, "build");
      return new PomModule(
          path(build, "sourceDirectory"),
          path(build, "testSourceDirectory"),
          path(build, "directory"),
          build.getElementsByTagName("compilerArgs").getLength() > 0);
    }

    /**
     * Gives the module its classes. If Maven has just compiled the same files in the same way,
     * doing so again would show nothing new.
     *
     * @param execution the folder in which Maven lists the files that it has compiled
     */
    void build(Path root, String scope, String classes, String execution) throws IOException {
      if (!Files.isDirectory(root)) {
        return;
      }
      List<String> files =
          FileTree.files(root).stream()
              .filter(file -> file.getFileName().toString().matches("[^.].*\\.java"))
              .map(Path::toString)
              .toList();
      Path built = Path.of("target", "modules").resolve(folder.getFileName());
      Path inputs =
          built.resolve("maven-status/maven-compiler-plugin/" + execution + "/inputFiles.lst");
      if (!hasCompilerArguments
          && Files.exists(inputs)
          && Set.copyOf(Files.readAllLines(inputs)).equals(Set.copyOf(files))) {
        FileTree.copy(
            built.resolve(classes), folder.resolve(classes), StandardCopyOption.REPLACE_EXISTING);
      } else {
        compile(files, classPath(scope), folder.resolve(classes));
      }
    }

    String classPath(String scope) throws IOException {
      return folder.resolve("classes")
          + File.pathSeparator
          + Files.readString(folder.resolve(scope + ".path"));
    }
  }

  @BeforeAll
  static void importThePoms() throws Exception {
    for (String command :
        List.of(
            RESOLVE.formatted(output, "compile", "help:effective-pom"),
            RESOLVE.formatted(output, "test", ""))) {
      ShellCommand.Result printed = ShellCommand.run(command);
      assertThat(printed.status()).as(printed.text()).isZero();
    }
    Element projects =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(output.resolve("effective-pom.xml").toFile())
            .getDocumentElement();
    modules = children(projects, "project").skip(1).map(PomModule::of).toList(); // not the parent
  }

  @Test
  void everyModuleCompilesWithPlainJavac() throws IOException {
    for (PomModule module : modules) {
      // Eclipse hides every module's tests from main code, even those of a compile dependency.
      assertThat(module.classPath("compile")).doesNotContain("test-classes");
      module.build(module.sources, "compile", "classes", "compile/default-compile");
      module.build(module.testSources, "test", "test-classes", "testCompile/default-testCompile");
    }

    // The labs' tests must run the reference, and use a skeleton only where there is none.
    assertThat(firstOnLabsClassPath("raft/Raft.class")).contains("labkit-api");
    assertThat(firstOnLabsClassPath("production/Node.class")).contains("labkit-skeletons");
  }

  @Test
  void eachSourceFolderBelongsToOneModule() {
    assertThat(modules.stream().flatMap(module -> Stream.of(module.sources, module.testSources)))
        .contains(Path.of("src/main/java").toAbsolutePath())
        .doesNotHaveDuplicates();
  }

  private static void compile(List<String> files, String classPath, Path classes) {
    List<String> arguments = new ArrayList<>(List.of("-proc:none", "-encoding", "UTF-8"));
    arguments.addAll(List.of("-cp", classPath, "-d", classes.toString()));
    arguments.addAll(files);
    ByteArrayOutputStream messages = new ByteArrayOutputStream();
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, messages, messages, arguments.toArray(String[]::new));
    assertThat(status).as("%s%n%s", classes, messages.toString(StandardCharsets.UTF_8)).isZero();
  }

  private static String firstOnLabsClassPath(String file) throws IOException {
    String classPath = Files.readString(output.resolve("labkit-labs/test.path"));
    return Stream.of(classPath.split(File.pathSeparator, -1))
        .filter(entry -> Files.exists(Path.of(entry, file)))
        .findFirst()
        .orElseThrow();
  }

  private static Path path(Element parent, String name) {
    return Path.of(child(parent, name).getTextContent()).normalize();
  }

  private static Element child(Element parent, String name) {
    return children(parent, name).findFirst().orElseThrow();
  }

  private static Stream<Element> children(Element parent, String name) {
    NodeList nodes = parent.getChildNodes();
    return IntStream.range(0, nodes.getLength())
        .mapToObj(nodes::item)
        .filter(node -> node.getNodeName().equals(name))
        .map(Element.class::cast);
  }
}
