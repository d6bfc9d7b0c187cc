package labkit.solution;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.zip.ZipFile;
import labkit.CodeOrigin;
import labkit.KitJar;
import labkit.Lab;
import labkit.SourceText;
import labkit.TesterSources;
import org.jspecify.annotations.Nullable;

/** The files of the kit, by their paths below a source root, and its packages. */
public final class KitFiles {

  private static final List<PathMatcher> LISTED_CONTRACTS = patternsIn("kit-files", "");

  /** What a solution may have in packages whose other files are contracts. */
  private static final List<PathMatcher> NO_CONTRACTS = patternsIn("kit-files", "!");

  /** A handout has this list, because it may have the tests of fewer labs. */
  private static final List<PathMatcher> LISTED_TESTS = patternsIn("lab-tests", "");

  /** How the names of the kit's own tests begin that are in the packages of the labs' tests. */
  private static final String OWN = "Kit";

  /**
   * Contracts in packages that came after the first release, so that a solution may have a package
   * of that name itself. Such a package is a copy of the kit's if it has the contract, with this
   * method.
   */
  private static final Map<Path, String> YOUNGER =
      Map.of(
          Path.of("codec", "Codec.java"), "register(Class<",
          Path.of("kvsrv", "KvHandlers.java"), "KvHandlers make()",
          Path.of("mr", "JobCoordinator.java"), "boolean isDone()",
          Path.of("shardkv", "ShardService.java"), "freezeShard(FreezeArgs",
          Path.of("trace", "Trace.java"), "annotate(");

  /** What the package codec had in the release 4575b3f besides its contract. */
  private static final Set<String> WERE_IN_CODEC =
      Set.of(
          "Adapters.java",
          "Containers.java",
          "DataAdapter.java",
          "DepthLimitedWriter.java",
          "ForwardAdapter.java",
          "OpenAdapter.java",
          "RegisteredTypes.java",
          "Shapes.java",
          "StringOut.java",
          "StructAdapter.java",
          "Structs.java");

  private static final Path SOURCES = KitJar.path().resolveSibling("kit-sources.jar");

  private KitFiles() {}

  private static List<PathMatcher> patternsIn(String list, String sign) {
    Path file = Path.of("build", list);
    try {
      return (Files.exists(file) ? Files.readAllLines(file) : List.<String>of())
          .stream()
              .filter(line -> line.startsWith("!") == sign.equals("!"))
              .map(line -> line.substring(sign.length()))
              .map(pattern -> FileSystems.getDefault().getPathMatcher("glob:" + pattern))
              .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isIn(List<PathMatcher> list, Path file) {
    return list.stream().anyMatch(pattern -> pattern.matches(file));
  }

  /** Whether a path below a source root is that of one of the kit's contracts. */
  public static boolean isContract(Path file) {
    return isIn(LISTED_CONTRACTS, file) && !isIn(NO_CONTRACTS, file) && !isLeftOutOfKit(file);
  }

  /** The build leaves out a package {@code rpc} that only the instructor's solution uses. */
  private static boolean isLeftOutOfKit(Path file) {
    Path folder = file.getParent();
    if (folder == null
        || !folder.endsWith("rpc")
        || isCompiledIntoKit(file)
        || !Files.exists(Lab.MAIN.resolve(file))) {
      return false;
    }
    // A package-info.java has no class file, so the other files of its package decide.
    return !file.endsWith("package-info.java")
        || SourceFolder.read(Lab.MAIN.resolve(folder)).files().stream()
            .noneMatch(sibling -> isCompiledIntoKit(folder.resolve(sibling)));
  }

  /** Whether {@code build/lab-tests} names a file. Instructors had to keep this list at first. */
  public static boolean isListedTest(Path file) {
    return isIn(LISTED_TESTS, file);
  }

  /**
   * Whether it is that of a lab's test, or of a class that only such tests use: all that is in the
   * packages of the tests in {@code build/labs}, except the kit's own.
   */
  public static boolean isLabTest(Path file) {
    return isIn(LISTED_TESTS, file)
        || (!KitJar.isInHandout()
            && file.getNameCount() == 2
            && LabPackages.ALL.contains(file.getName(0).toString())
            && !file.getFileName().toString().startsWith(OWN)
            && Files.exists(Lab.TESTS.resolve(file)));
  }

  private static final class LabPackages {

    static final Set<String> ALL = read();

    private static Set<String> read() {
      try {
        return Lab.all().stream().map(Lab::testPackage).collect(Collectors.toSet());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** Whether a package belongs to a lab that came after the first release. */
  public static boolean isOfLaterLab(String packageName) {
    return Lab.LATER_PACKAGES.contains(packageName);
  }

  /** Whether the kit has a file of this path below a source root, or a lab's tests have it. */
  public static boolean has(Path file) {
    return (isContract(file) && isCompiledIntoKit(file)) || isLabTest(file);
  }

  // A pattern can also match a file that a student has added.
  private static boolean isCompiledIntoKit(Path file) {
    String source = file.toString().replace(File.separatorChar, '/');
    return KitFiles.class.getResource("/" + source.replaceFirst("java$", "class")) != null;
  }

  /** Whether a file is no copy, but the kit's file itself: a student's folder can be the kit's. */
  static boolean isKitsOwn(Path place, Path file) {
    Path kits = Lab.MAIN.resolve(file);
    try {
      return isContract(file) && Files.exists(kits) && Files.isSameFile(place, kits);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Selects the copies of the kit's files whose text is not the kit's. Line ends do not matter.
   *
   * @param copies by their paths below a source root
   */
  static List<Path> edited(Map<Path, Path> copies) {
    if (copies.isEmpty()) {
      return List.of();
    }
    try (ZipFile jar = Files.exists(SOURCES) ? new ZipFile(SOURCES.toFile()) : null) {
      List<Path> edited = new ArrayList<>();
      for (Map.Entry<Path, Path> copy : copies.entrySet()) {
        if (!haveSameLines(kitsText(copy.getKey(), jar), SourceText.of(copy.getValue()).text())) {
          edited.add(copy.getValue());
        }
      }
      return edited;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The text of a file of the kit; empty if the kit has none of this name any more. */
  private static String kitsText(Path file, @Nullable ZipFile jar) throws IOException {
    // In a handout the contracts may have been edited, too.
    List<Path> roots = new ArrayList<>(List.of(Lab.TESTS));
    if (!KitJar.isInHandout()) {
      roots.addFirst(Lab.MAIN);
      roots.addAll(TesterSources.roots());
    }
    for (Path root : roots) {
      if (Files.exists(root.resolve(file))) {
        return SourceText.of(root.resolve(file)).text();
      }
    }
    String name = file.toString().replace(File.separatorChar, '/');
    return jar == null || jar.getEntry(name) == null
        ? ""
        : new String(jar.getInputStream(jar.getEntry(name)).readAllBytes(), UTF_8);
  }

  /** Whether two texts are the same, apart from their line ends. */
  static boolean haveSameLines(String one, String other) {
    return one.lines().toList().equals(other.lines().toList());
  }

  /** The files of the labs' tests. */
  public static List<Path> tests() {
    return SourceFolder.read(Lab.TESTS).files().stream()
        .filter(KitFiles::isLabTest)
        .map(Lab.TESTS::resolve)
        .toList();
  }

  /** Whether a text differs from the kit's contract of this path, apart from its line ends. */
  public static boolean isEditedContract(Path file, String text) {
    return hasContract(file) && !isUnedited(file, text);
  }

  /** Whether a text is the kit's contract of this path. */
  private static boolean isUnedited(Path file, String text) {
    return hasContract(file) && haveSameLines(SourceText.of(Lab.MAIN.resolve(file)).text(), text);
  }

  private static boolean hasContract(Path file) {
    return isContract(file) && Files.exists(Lab.MAIN.resolve(file));
  }

  /**
   * The files of a solution that are copies of the kit's, of any release and edited or not: those
   * that the kit has, too, and all in its packages. They are never used.
   *
   * @param files paths below a source root
   * @param text what is in such a file
   */
  public static Set<Path> copiesIn(Collection<Path> files, Function<Path, String> text) {
    Set<Path> own =
        YOUNGER.entrySet().stream()
            .filter(contract ->
                !files.contains(contract.getKey())
                    || !text.apply(contract.getKey()).contains(contract.getValue()))
            .map(contract -> contract.getKey().getParent())
            .collect(Collectors.toSet());
    return files.stream()
        .filter(file -> !own.contains(file.getParent()) || isUnedited(file, text.apply(file)))
        .filter(file -> has(file) || isInKitPackage(file) || wasInCodec(file))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static boolean wasInCodec(Path file) {
    return file.startsWith("codec") && WERE_IN_CODEC.contains(file.getFileName().toString());
  }

  private static boolean isInKitPackage(Path file) {
    Path folder = file.getParent();
    return folder != null && isKitPackage(folder.toString().replace(File.separatorChar, '.'));
  }

  /** Whether a package is the kit's or is below one of the kit's; its name has dots. */
  static boolean isKitPackage(String packageName) {
    CodeOrigin origin = CodeOrigin.of(packageName + ".");
    return origin == CodeOrigin.KIT || origin == CodeOrigin.SIMULATED_KIT;
  }

  /** Whether the kit or a test has a class of this name; with dots. */
  static boolean hasClass(String className) {
    String path = className.replace('.', '/');
    if (path.chars().anyMatch(c -> c >= 0x80)) {
      return false; // in some locales it is not even a path
    }
    return KitFiles.class.getResource("/" + path + ".class") != null
        || has(Path.of(path + ".java"));
  }
}
