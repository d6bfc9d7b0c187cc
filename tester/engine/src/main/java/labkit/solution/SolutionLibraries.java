package labkit.solution;

import java.io.IOException;
import java.lang.classfile.ClassModel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import labkit.files.FileTree;
import labkit.usercode.CodeOrigin;

/**
 * Checks and extracts the jars that a solution uses. If the kit has a class of the same name, the
 * kit's class wins because it comes first on the class path.
 */
final class SolutionLibraries {

  private static final String CLASS_SUFFIX = ".class";
  private static final String PROCESSOR_SERVICE_FILE =
      "META-INF/services/javax.annotation.processing.Processor";
  private static final List<String> NATIVE_SUFFIXES = List.of(".so", ".dylib", ".jnilib", ".dll");

  private final List<String> notes = new ArrayList<>();
  private final List<String> rejections = new ArrayList<>();

  private SolutionLibraries() {}

  /** Returns notes on ignored or unsimulated contents. Rejects additions to the kit's packages. */
  static List<String> check(List<Path> jars) throws SolutionRejectedException {
    SolutionLibraries libraries = new SolutionLibraries();
    for (Path jar : jars) {
      libraries.check(jar, /* isRaft= */ false);
    }
    if (!libraries.rejections.isEmpty()) {
      throw new SolutionRejectedException(libraries.rejections);
    }
    return libraries.notes;
  }

  /**
   * Extracts the course's precompiled packages, and any jar that replaces the solution's Raft.
   * Returns notes on the latter.
   */
  static List<String> extractPackages(BuildRequest request, Path folder)
      throws SolutionRejectedException, IOException {
    SolutionLibraries libraries = new SolutionLibraries();
    Optional<Path> raft = request.raftJar();
    if (raft.isPresent()) {
      libraries.check(raft.get(), /* isRaft= */ true);
      // The jar may hold a whole solution, so leave out Lab 4.
      extract(raft.get(), folder, SolutionSources.LAB_4_PACKAGES);
    }
    for (Path courseJar : request.givenJars()) {
      extract(courseJar, folder, List.of());
    }
    return libraries.notes;
  }

  /** Returns a note for each jar that the compiled classes need, since the grader has none. */
  static List<String> describeUse(List<Path> jars, Path classes) throws IOException {
    List<String> notes = new ArrayList<>();
    for (Path jar : jars) {
      Set<String> entries = Set.copyOf(entries(jar));
      SolutionClasses.readAll(classes).stream()
          .filter(model -> usesAny(model, entries))
          .map(Verifier::fileOf)
          .min(Comparator.naturalOrder())
          .map(file ->
              ("note: %s uses %s, but the grader uses no jars, so this code will not compile there;"
                      + " see docs/students/submission-rules.md")
                  .formatted(file, jar))
          .ifPresent(notes::add);
    }
    return notes;
  }

  private static boolean usesAny(ClassModel model, Set<String> jarEntries) {
    return SolutionClasses.usedBy(model)
        .anyMatch(used ->
            jarEntries.contains(used + CLASS_SUFFIX) && !KitFiles.hasClass(used.replace('/', '.')));
  }

  /** A Raft jar may bundle an older kit, so its classes in kit packages get only a note. */
  private void check(Path jar, boolean isRaft) throws SolutionRejectedException {
    List<String> kitClasses = new ArrayList<>();
    List<String> kitLibraryClasses = new ArrayList<>();
    List<String> natives = new ArrayList<>();
    for (String entry : entriesOrThrow(jar)) {
      if (entry.equals(PROCESSOR_SERVICE_FILE)) {
        notes.add(
            ("note: %s contains an annotation processor, which the kit does not run, so its"
                    + " generated code will be missing")
                .formatted(jar));
      } else if (NATIVE_SUFFIXES.stream().anyMatch(entry::endsWith)) {
        natives.add(entry);
      } else if (isClass(entry)) {
        String name = className(entry);
        boolean isKitClass = KitFiles.hasClass(name);
        if (CodeOrigin.of(name) == CodeOrigin.LIBRARY) {
          if (isKitClass) {
            kitLibraryClasses.add(name);
          }
        } else if (isKitClass || (isRaft && isInKitPackage(name))) {
          kitClasses.add(name);
        } else if (isInKitPackage(name)) {
          rejections.add(
              "%s is not allowed: its class %s is in a package reserved by the kit"
                  .formatted(jar, name));
        }
      }
    }
    addNote(jar, kitClasses, "ignored, because the kit provides these classes itself");
    addNote(
        jar,
        kitLibraryClasses,
        "ignored; the kit uses its own copy, which runs outside the simulation");
    addNote(jar, natives, "native code is not simulated");
  }

  private void addNote(Path jar, List<String> found, String consequence) {
    if (!found.isEmpty()) {
      String more = found.size() == 1 ? "" : " (and %d more)".formatted(found.size() - 1);
      notes.add("note: %s: %s%s: %s".formatted(jar, found.getFirst(), more, consequence));
    }
  }

  private static List<String> entries(Path jar) throws IOException {
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      return zip.stream().map(ZipEntry::getName).sorted().toList();
    }
  }

  private static List<String> entriesOrThrow(Path jar) throws SolutionRejectedException {
    try {
      return entries(jar);
    } catch (IOException e) {
      String problem = e instanceof ZipException ? " is not a valid jar: " : " cannot be read: ";
      throw SolutionRejectedException.usageError(jar + problem + e.getMessage());
    }
  }

  private static boolean isClass(String entry) {
    return entry.endsWith(CLASS_SUFFIX) && !entry.endsWith("-info.class");
  }

  private static String className(String entry) {
    String name = entry.replaceFirst("^META-INF/versions/\\d+/", "");
    return name.substring(0, name.length() - CLASS_SUFFIX.length()).replace('/', '.');
  }

  private static boolean isInKitPackage(String className) {
    return KitFiles.isKitPackage(className.substring(0, Math.max(0, className.lastIndexOf('.'))));
  }

  /** Extracts a jar's classes, except the kit's and those in the omitted package folders. */
  private static void extract(Path jar, Path folder, List<Path> omitted) throws IOException {
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      for (ZipEntry entry : zip.stream().filter(entry -> isClass(entry.getName())).toList()) {
        String name = className(entry.getName());
        Path file = folder.resolve(entry.getName()).normalize();
        Path relative = folder.relativize(file);
        if (file.startsWith(folder) // an entry named ../x must not escape the folder
            && omitted.stream().noneMatch(relative::startsWith)
            && !KitFiles.hasClass(name)
            && !isInKitPackage(name)) {
          Files.copy(zip.getInputStream(entry), FileTree.withParents(file));
        }
      }
    }
  }
}
