package labkit.grader.submissions;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import javax.lang.model.SourceVersion;
import labkit.grader.submissions.UploadContents.Source;
import labkit.solution.KitFiles;
import org.apache.commons.lang3.Strings;

/**
 * Works out where each file of one folder or archive belongs. A source root is a folder that
 * contains lab packages. The solution is in the Maven source roots if there are any, and otherwise
 * in the outermost roots. Files outside it are placed by their declarations.
 */
public final class SourceRoots {

  private static final String MAVEN_ROOT = "src/main/java/";

  /** Every handout has one for each lab. */
  private static final String EXAMPLE_TEST = "/ExampleTest.java";

  /** A project's tests, starter code and build output are never a correction to the solution. */
  private static final Pattern PROJECT_FOLDER =
      Pattern.compile("(?s)(?:src/(?!main/)[^/]+/[^/]+|target|tester)/.*");

  private final String archive;
  private final Map<String, SourceFile> files;
  private final Set<String> labPackages;
  private final List<String> roots; // innermost first

  private final List<Source> sources = new ArrayList<>();
  private final Map<String, Fate> skipped = new TreeMap<>();

  /** {@code files} are the files directly in this archive, by their paths in the upload. */
  public SourceRoots(String archive, Map<String, SourceFile> files, Set<String> labPackages) {
    this.archive = archive;
    this.files = files;
    this.labPackages = labPackages;
    roots = solutionRoots();
    files.forEach(this::place);
  }

  public List<Source> sources() {
    return sources;
  }

  public Map<String, Fate> skipped() {
    return skipped;
  }

  public static boolean isMavenRoot(String root) {
    return ("/" + root).endsWith("/" + MAVEN_ROOT);
  }

  // ---- Roots

  private List<String> solutionRoots() {
    Map<String, Set<String>> packages = new HashMap<>();
    for (String location : files.keySet()) {
      String folder = FileNames.parent(location);
      String name = FileNames.lastPart(folder);
      if (labPackages.contains(name)) {
        packages
            .computeIfAbsent(Strings.CS.removeEnd(folder, name), _ -> new HashSet<>())
            .add(name);
      }
    }
    List<String> maven = packages.keySet().stream().filter(SourceRoots::isMavenRoot).toList();
    List<String> projects = maven.stream().map(SourceRoots::projectOf).toList();
    List<String> found = new ArrayList<>(maven.isEmpty() ? packages.keySet() : maven);
    found.removeIf(root ->
        maven.isEmpty()
            ? isEnclosed(root, packages)
            : projects.stream().anyMatch(project -> isInProjectFolder(root, project)));
    found.sort(Comparator.reverseOrder());
    return found;
  }

  /** Whether a root around this one has all of its lab packages. */
  private static boolean isEnclosed(String root, Map<String, Set<String>> packages) {
    return packages.entrySet().stream()
        .filter(outer -> root.startsWith(outer.getKey()) && !root.equals(outer.getKey()))
        .anyMatch(outer -> outer.getValue().containsAll(packages.getOrDefault(root, Set.of())));
  }

  private static String projectOf(String root) {
    return isMavenRoot(root) ? Strings.CS.removeEnd(root, MAVEN_ROOT) : root;
  }

  private static boolean isInProjectFolder(String location, String project) {
    return location.startsWith(project)
        && PROJECT_FOLDER.matcher(location.substring(project.length())).matches();
  }

  // ---- Files

  private void place(String location, SourceFile file) {
    Optional<String> root = roots.stream().filter(location::startsWith).findFirst();
    if (root.isPresent() && isInItsPackage(location, root.get(), file)) {
      String folder = FileNames.parent(location.substring(root.get().length()));
      add(location, folder + "/" + nameInPackage(location, file), file, /* isLoose= */ false);
      return;
    }
    Optional<String> folder = SourceOutline.packageFolder(file.text());
    if (folder.isEmpty()) {
      skipped.put(location, Fate.NO_PACKAGE);
      return;
    }
    String path = folder.get() + "/" + FileNames.lastPart(location);
    if (isSetAside(location, path, file)) {
      boolean isKitFile =
          path.endsWith(EXAMPLE_TEST)
              || (FileNames.isPlainPath(path) && KitFiles.isKitFile(Path.of(path)));
      skipped.put(location, isKitFile ? Fate.KIT_FILE : Fate.ELSEWHERE);
    } else {
      add(location, folder.get() + "/" + looseName(location, file), file, /* isLoose= */ true);
    }
  }

  private void add(String location, String path, SourceFile file, boolean isLoose) {
    if (FileNames.isPlainPath(path) && KitFiles.isKitCopy(Path.of(path))) {
      boolean isEdited = KitFiles.isEditedContract(Path.of(path), file.text());
      skipped.put(location, isEdited ? Fate.EDITED_KIT_FILE : Fate.KIT_FILE);
      return;
    }
    String content = Base64.getEncoder().encodeToString(file.bytes());
    sources.add(new Source(location, archive, path, isLoose, file.modifiedMillis(), content));
  }

  /** False for a file directly in the root, and for a copy such as {@code old/raft/Raft.java}. */
  private boolean isInItsPackage(String location, String root, SourceFile file) {
    String folder = FileNames.parent(location.substring(root.length()));
    if (folder.isEmpty() || labPackages.contains(folder)) {
      return !folder.isEmpty();
    }
    String declared = SourceOutline.packageFolder(file.text()).orElse(folder);
    return declared.equals(folder)
        || !files.containsKey(root + declared + "/" + FileNames.lastPart(location));
  }

  /**
   * Whether the file is in some other subfolder of the project, as a backup would be. One that was
   * edited after the solution's copy may be the real work instead, as may any if that copy is still
   * the starter code.
   */
  private boolean isSetAside(String location, String path, SourceFile file) {
    for (String root : roots) {
      String project = projectOf(root);
      if (location.startsWith(project)) {
        String relative = location.substring(project.length());
        SourceFile original = files.get(root + path);
        boolean isBesideSolution = !relative.contains("/") || relative.equals(path);
        boolean mayBeNewer =
            original != null
                && !Arrays.equals(file.bytes(), original.bytes())
                && (Version.isClearlyLater(file.modifiedMillis(), original.modifiedMillis())
                    || StarterCode.isUntouched(path, original.text()));
        return isInProjectFolder(location, project) || !(isBesideSolution || mayBeNewer);
      }
    }
    return false;
  }

  // ---- Names

  /** Undoes what a browser or file manager did to the name, as in {@code Clerk (1).java}. */
  private static String nameInPackage(String location, SourceFile file) {
    String stem = stem(location);
    return SourceVersion.isIdentifier(stem)
        ? stem + ".java"
        : new SourceOutline(file.text()).typeNamedIn(stem).orElse(stem) + ".java";
  }

  /** An LMS may rename a file in any way, so the class that it declares is the better guide. */
  private static String looseName(String location, SourceFile file) {
    String stem = stem(location);
    SourceOutline outline = new SourceOutline(file.text());
    String withoutSuffix =
        stem.replaceFirst("^(package-info|\\p{javaJavaIdentifierPart}+).*", "$1");
    return outline.publicType().or(() -> outline.typeNamedIn(stem)).orElse(withoutSuffix) + ".java";
  }

  private static String stem(String location) {
    return Strings.CS.removeEnd(FileNames.lastPart(location), ".java");
  }
}
