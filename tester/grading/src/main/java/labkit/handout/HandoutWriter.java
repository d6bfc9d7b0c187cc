package labkit.handout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.LabList;
import labkit.ProjectLayout;
import labkit.TextFile;
import labkit.engine.WorkerJvm;
import labkit.files.FileTree;
import labkit.files.SourceText;
import labkit.solution.KitFiles;
import labkit.solution.PrivateTests;

/** Writes the files of a handout for a course into a new folder. */
final class HandoutWriter {

  private static final Path DOCS = Path.of("docs");
  private static final Path STUDENTS_PAGES = DOCS.resolve("students");
  private static final Path RULES = STUDENTS_PAGES.resolve("submission-rules.md");
  private static final Path PICTURES = DOCS.resolve("pictures");

  /** These are copied as plain UTF-8, so that the instructor finds out if one is unreadable. */
  private static final Pattern PAGE_OR_SCRIPT = Pattern.compile(".*\\.(md|play)|choices\\.txt");

  private static final Path TEMPLATES = Path.of("src", "handout");
  private static final Pattern IMPORT = Pattern.compile("(?m)^import ([a-z.]+\\.[A-Z]\\w*);$");

  /** Files that every handout includes, besides the students' pages. */
  private static final String COPIED_FILES =
      """
      LICENSE lab mvnw .mvn/wrapper/maven-wrapper.properties
      build/allowed build/jdk build/jvm.args build/kit-files
      docs/authors/models.md docs/authors/simulated-test.md
      """;

  /** The kit's repository. Its paths are relative, so they also locate files in the handout. */
  private final ProjectLayout project;

  private final Path folder;
  private final List<Lab> labs;
  private final Course course;
  private final LabPages pages;
  private final PrivateTests privateTests;

  private final Set<String> studentPackages; // the ones that students write

  /** Includes dependencies: Lab 4 also needs Raft and its tests. */
  private final Set<String> neededPackages;

  private final Set<String> precompiledPackages;

  HandoutWriter(ProjectLayout project, Path folder, Course course) throws IOException {
    this.project = project;
    this.folder = folder;
    this.course = course;
    labs = course.labs(project);
    privateTests = new PrivateTests(project);
    pages = new LabPages(labs, Lab.all(project));
    studentPackages =
        labs.stream().flatMap(lab -> lab.studentPackages().stream()).collect(Collectors.toSet());
    neededPackages = Lab.packagesOf(labs);
    precompiledPackages = course.supplied().keySet();
  }

  static void printNote(String message) {
    System.err.println("note: " + message);
  }

  /** Returns the scripts that it has left out, because only secret tests play them. */
  Set<Path> write(Path suppliedJars, Optional<HandoutGrading> grading) throws IOException {
    copyTests();
    Map<Path, RedactedTest> redacted = redactTests();
    Set<Path> privateScripts =
        PrivateScripts.find(project, new ProjectLayout(folder), neededPackages);
    Predicate<Path> isPublishedScript =
        script ->
            neededPackages.contains(KitFiles.labPackageOf(script))
                && !privateScripts.contains(script);
    HandoutLibraries libraries =
        new HandoutLibraries(project, new ProjectLayout(folder).lib(), isPublishedScript);
    libraries.write(suppliedJars, precompiledPackages);
    copyFiles(isPublishedScript);
    writeLabSpecificFiles();

    // The starter code, and the contracts (interfaces and message types) that it implements.
    copyPackages(project.skeletons(), project.mainSources(), studentPackages, _ -> true);
    copyPackages(project.mainSources(), neededPackages, KitFiles::isContract);

    copyImportedContracts();
    if (grading.isPresent()) {
      grading.get().write(new ProjectLayout(folder), studentPackages, redacted);
    }
    LabTexts texts = new LabTexts(project, folder, course, labs, grading.isPresent());
    Path usage = project.buildFile("usage");
    writeText(usage, texts.addGraderTargets(TextFile.read(usage)));
    Map<String, String> replacements = new HashMap<>(texts.placeholders());
    replacements.put("@libraries", libraries.dependencies());
    replacements.put(
        "@portable-options", String.join(" ", WorkerJvm.simulationOptionsWithoutCaches()));
    for (Path file : templateFiles()) {
      fillPlaceholders(file, replacements);
    }
    adaptLinks();
    String intro = course.intro();
    if (intro != null) {
      new CourseIntro(intro).addTo(folder.resolve("README.md"));
    }
    copyLinkedPictures();
    setAsideGivenTests();
    return privateScripts;
  }

  /** Removes the withheld tests from the handout's sources. */
  private Map<Path, RedactedTest> redactTests() throws IOException {
    Map<Path, RedactedTest> redacted = new HashMap<>();
    for (Map.Entry<Path, Set<String>> each :
        RedactedTest.byFile(course.withheldTests(), project).entrySet()) {
      Path file = new ProjectLayout(folder).testSources().resolve(each.getKey());
      if (Files.exists(file)) {
        RedactedTest test = RedactedTest.of(SourceText.of(file).text(), each.getValue());
        Files.writeString(file, test.source());
        redacted.put(each.getKey(), test);
      }
    }
    return redacted;
  }

  /** Students need not read the tests of a package that they do not write, but can run them. */
  private void setAsideGivenTests() throws IOException {
    ProjectLayout handout = new ProjectLayout(folder);
    for (String name : precompiledPackages) {
      Path tests = handout.testSources().resolve(name);
      if (!studentPackages.contains(name) && Files.isDirectory(tests)) {
        Files.move(tests, FileTree.withParents(handout.givenTestSources().resolve(name)));
      }
    }
  }

  /** The files in src/handout that belong in this handout, as relative paths. */
  private List<Path> templateFiles() throws IOException {
    return SourceFiles.in(TEMPLATES).stream()
        .map(TEMPLATES::relativize)
        .filter(file -> !pages.isOmitted(file) && !isOtherLabsExample(file))
        .toList();
  }

  private boolean isOtherLabsExample(Path file) {
    Path tests = ProjectLayout.CURRENT.testSources();
    return file.startsWith(tests)
        && !studentPackages.contains(KitFiles.labPackageOf(tests.relativize(file)));
  }

  private void adaptLinks() throws IOException {
    for (Path file : SourceFiles.markdownIn(folder)) {
      Files.writeString(file, pages.adapt(folder.relativize(file), Files.readString(file)));
    }
  }

  private void copyFiles(Predicate<Path> isPublishedScript) throws IOException {
    for (String file : List.of(COPIED_FILES.split("\\s+"))) {
      copy(Path.of(file), Path.of(file));
    }
    for (Path file : SourceFiles.in(DOCS)) {
      boolean isReplaced = Files.exists(TEMPLATES.resolve(file));
      boolean isAssignment = LabPages.isNumbered(file) && !pages.isOmitted(file);
      if ((isAssignment || file.startsWith(STUDENTS_PAGES)) && !isReplaced) {
        copy(file, file);
      }
    }
    for (Path file : templateFiles()) {
      copy(TEMPLATES.resolve(file), file);
    }
    if (Files.exists(project.scripts())) {
      copyPackages(project.scripts(), studentPackages, isPublishedScript);
    }
  }

  /**
   * Copies only the pictures that the handout's pages link to. Others may show a solution, or the
   * grades of a class.
   */
  private void copyLinkedPictures() throws IOException {
    StringBuilder markdown = new StringBuilder();
    for (Path file : SourceFiles.markdownIn(folder)) {
      markdown.append(Files.readString(file).replace("%20", " "));
    }
    for (Path picture : SourceFiles.in(PICTURES)) {
      if (markdown.indexOf(DOCS.relativize(picture).toString()) >= 0) {
        copy(picture, picture);
      }
    }
  }

  private void copyTests() throws IOException {
    Set<Path> withheld = privateTests.files();
    copyPackages(
        project.testSources(),
        neededPackages,
        file -> KitFiles.isLabTest(file) && !withheld.contains(file));
    for (Path file : privateTests.unlistedTests()) {
      Path source = project.testSources().resolve(file);
      if (withheld.contains(file)) {
        printNote(source + " is left out of the handout, because build/lab-tests does not list it");
      }
    }
  }

  /** Writes the files that depend on the chosen labs or on the location of kit.jar. */
  private void writeLabSpecificFiles() throws IOException {
    writeText(project.labList(), filteredLabList());
    writeText(RULES, LabTexts.replacePackageTable(Files.readString(folder.resolve(RULES)), labs));
    Set<Path> withheld = privateTests.files();
    Stream<String> tests =
        KitFiles.labTestSources(project).stream()
            .map(project.testSources()::relativize)
            .filter(file -> !withheld.contains(file))
            .map(file -> file + "\n");
    writeText(project.buildFile("lab-tests"), tests.sorted().collect(Collectors.joining()));
    Path flags = project.buildFile("sim.args");
    writeText(flags, Files.readString(flags).replace("target/kit.jar", "lib/kit.jar"));
  }

  /** Leaves a file without placeholders untouched, because it may be binary. */
  private void fillPlaceholders(Path file, Map<String, String> replacements) throws IOException {
    byte[] bytes = Files.readAllBytes(folder.resolve(file));
    if (replacements.keySet().stream().anyMatch(TextFile.decodeReplacing(bytes, '?')::contains)) {
      String text = TextFile.decode(TEMPLATES.resolve(file), bytes);
      for (Map.Entry<String, String> each : replacements.entrySet()) {
        text = text.replace(each.getKey(), each.getValue());
      }
      writeText(file, text);
    }
  }

  /** The contents of build/labs, with only the chosen labs and the labs that they need. */
  private String filteredLabList() throws IOException {
    Set<String> names =
        privateTests.publicLabs(Lab.all(project)).stream()
            .filter(lab -> neededPackages.contains(lab.testPackage()))
            .map(Lab::name)
            .collect(Collectors.toSet());
    return LabList.lines(project).stream()
        .filter(line -> line.startsWith("#") || names.contains(line.replaceFirst("\\s.*", "")))
        .map(line -> line + "\n")
        .collect(Collectors.joining());
  }

  /** Adds contracts imported from other labs, such as Lab 4's messages that Lab 2 uses. */
  private void copyImportedContracts() throws IOException {
    Set<String> others = new TreeSet<>(Lab.all(project).stream().map(Lab::testPackage).toList());
    others.removeAll(neededPackages);
    Set<Path> imported = new TreeSet<>();
    for (Path file : SourceFiles.in(folder.resolve(project.mainSources()))) {
      IMPORT
          .matcher(SourceText.of(file).text())
          .results()
          .map(found -> Path.of(found.group(1).replace('.', '/') + ".java"))
          .forEach(imported::add);
    }
    copyPackages(
        project.mainSources(), others, it -> KitFiles.isContract(it) && imported.contains(it));
  }

  private void copyPackages(Path root, Set<String> packages, Predicate<Path> isWanted)
      throws IOException {
    copyPackages(root, root, packages, isWanted);
  }

  private void copyPackages(Path from, Path to, Set<String> packages, Predicate<Path> isWanted)
      throws IOException {
    for (Path file : SourceFiles.in(from)) {
      Path path = from.relativize(file);
      if (packages.contains(KitFiles.labPackageOf(path)) && isWanted.test(path)) {
        copy(file, to.resolve(path));
      }
    }
  }

  private void copy(Path file, Path destination) throws IOException {
    if (PAGE_OR_SCRIPT.matcher(file.getFileName().toString()).matches()) {
      writeText(destination, TextFile.read(file));
    } else {
      Files.copy(file, FileTree.withParents(folder.resolve(destination)));
    }
  }

  private void writeText(Path destination, String text) throws IOException {
    Files.writeString(FileTree.withParents(folder.resolve(destination)), text);
  }
}
