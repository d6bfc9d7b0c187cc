package labkit.handout;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.files.FileTree;
import labkit.files.SourceText;
import labkit.packaging.Archive;
import labkit.solution.Compilation;
import labkit.solution.KitFiles;

/**
 * The build's last step: {@code CustomContracts JAR API_CLASSES CLASS_PATH} makes kit.jar hold
 * exactly the course's contracts. Maven compiles the kit's own, so this does nothing unless an
 * instructor has added a contract or withdrawn one, through {@code build/kit-files}.
 */
public final class CustomContracts {

  private static final String ANY_RPC_PACKAGE = "*/rpc/";
  private static final Pattern RPC_PACKAGE = Pattern.compile("(\\w++)\\.rpc\\.");

  private CustomContracts() {}

  public static void main(String[] arguments) throws IOException {
    try {
      if (!update(
          ProjectLayout.CURRENT, Path.of(arguments[0]), Path.of(arguments[1]), arguments[2])) {
        throw new UsageException(
            "The contracts that build/kit-files lists do not compile. They must not use a solution.");
      }
    } catch (UsageException e) {
      System.err.println(e.getMessage());
      System.exit(1);
    }
  }

  /**
   * Replaces the classes that the jar got from labkit-api, unless they are the right ones.
   *
   * @return false if the contracts do not compile
   */
  static boolean update(ProjectLayout project, Path jar, Path apiClasses, String classPath)
      throws IOException {
    Set<Path> contracts = contracts(project);
    Set<String> apiEntries = Archive.entriesOf(apiClasses, apiClasses).keySet();
    Set<Path> apiSources =
        apiEntries.stream()
            .map(name -> project.mainSources().resolve(name.replaceFirst("[$.].*", ".java")))
            .collect(Collectors.toSet());
    if (apiSources.equals(contracts)) {
      return true;
    }
    Path classes = jar.resolveSibling("contracts");
    if (!compile(contracts, classPath, classes)) {
      return false;
    }
    Map<String, byte[]> entries = Archive.read(jar, name -> !apiEntries.contains(name));
    entries.putAll(Archive.entriesOf(classes, classes));
    // This JVM loads its classes from the jar, so it must not be overwritten in place.
    Path updated = jar.resolveSibling("updated.jar");
    Archive.write(updated, entries);
    Files.move(updated, jar, StandardCopyOption.REPLACE_EXISTING);
    return true;
  }

  /**
   * The listed files. A pattern for every rpc package covers only those that a skeleton, a test or
   * another contract uses. Any other is part of a solution, which students must not get.
   */
  private static Set<Path> contracts(ProjectLayout project) throws IOException {
    List<String> lines = KitFiles.contractPatterns(project);
    Path root = project.mainSources();
    List<Path> sources = javaFiles(root);
    Predicate<Path> isNamed =
        matcher(root, lines.stream().filter(line -> !line.startsWith(ANY_RPC_PACKAGE)).toList());

    List<Path> published = new ArrayList<>(sources.stream().filter(isNamed).toList());
    published.addAll(javaFiles(project.skeletons()));
    published.addAll(javaFiles(project.testSources()));
    Set<String> usedPackages = new TreeSet<>();
    for (Path file : published) {
      String text = SourceText.of(file).text();
      if (text.contains(".rpc.")) {
        RPC_PACKAGE.matcher(text).results().forEach(found -> usedPackages.add(found.group(1)));
      }
    }
    Predicate<Path> isUsed = file -> usedPackages.contains("" + root.relativize(file).getName(0));

    List<String> exclusions =
        lines.stream().filter(line -> line.startsWith("!")).map(line -> line.substring(1)).toList();
    return sources.stream()
        .filter(isNamed.or(matcher(root, lines).and(isUsed)))
        .filter(matcher(root, exclusions).negate())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Predicate<Path> matcher(Path root, List<String> globs) {
    var matchers =
        globs.stream()
            .map(glob -> FileSystems.getDefault().getPathMatcher("glob:" + glob))
            .toList();
    return file -> matchers.stream().anyMatch(glob -> glob.matches(root.relativize(file)));
  }

  private static List<Path> javaFiles(Path root) throws IOException {
    return FileTree.files(root).stream()
        .filter(file -> file.getFileName().toString().matches("[^.].*\\.java"))
        .toList();
  }

  private static boolean compile(Set<Path> sources, String classPath, Path classes)
      throws IOException {
    FileTree.delete(classes);
    List<String> arguments = new ArrayList<>(Compilation.FLAGS);
    arguments.addAll(List.of("-Xpkginfo:always", "-cp", classPath, "-d", classes.toString()));
    sources.forEach(file -> arguments.add(file.toString()));
    return ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, arguments.toArray(String[]::new))
        == 0;
  }
}
