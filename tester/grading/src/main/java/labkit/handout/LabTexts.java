package labkit.handout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.command.HandoutGrader;

/**
 * Generates the lab-specific text in a handout's README and IDE settings. It is derived from the
 * list of labs, the skeletons and the docs' titles, so a new lab appears automatically. As in
 * {@link Lab#part}, a "part" here is a whole lab: a number such as 3, or a custom lab's name.
 *
 * @param folder the handout, whose other files must already have been copied
 * @param labs the labs that students implement
 * @param canGrade whether the handout has a grading plan
 */
record LabTexts(
    ProjectLayout project, Path folder, Course course, List<Lab> labs, boolean canGrade) {

  /** The rows of a table that has packages in its second column. */
  private static final Pattern PACKAGE_TABLE =
      Pattern.compile("(?m)(?:^\\| \\w+ \\| `.*` \\|\\R)+");

  /** The replacement for each placeholder in src/handout. */
  Map<String, String> placeholders() throws IOException {
    return Map.of(
        "@labs", String.join("\n", taskLines()),
        "@first-step", firstStep(),
        "@check", canGrade ? "grade" : "test",
        "@commands", String.join("\n", commands()),
        // The templates supply the outer quotes.
        "@lab-names", String.join("\", \"", labs.stream().map(Lab::name).toList()),
        // As under make, the tests of a precompiled package run only if they are asked for.
        "@given-tests",
            course.supplied().keySet().stream()
                .filter(name -> !isWritten(name))
                .map("            <exclude>%s/**</exclude>\n"::formatted)
                .collect(Collectors.joining()));
  }

  /** Rewrites the table of each lab's packages in the page on the submission policy. */
  static String replacePackageTable(String page, List<Lab> all) {
    SortedMap<String, Set<String>> packages = new TreeMap<>();
    for (Lab lab : all) {
      // Skip a variant that tests another lab's package but needs more packages than that lab.
      if (!lab.extendsOneOf(all)) {
        packages.computeIfAbsent(lab.part(), _ -> new LinkedHashSet<>()).addAll(lab.packages());
      }
    }
    StringBuilder rows = new StringBuilder();
    packages.forEach((part, names) ->
        rows.append("| %s | `%s` |\n".formatted(part, String.join("`, `", names))));
    return PACKAGE_TABLE.matcher(page).replaceFirst(Matcher.quoteReplacement(rows.toString()));
  }

  /** Adds the targets that only a handout has to the text of {@code make help}. */
  String addGraderTargets(String usage) {
    StringBuilder rows = new StringBuilder();
    graderTargets().forEach((name, purpose) -> rows.append("  %-18s%s\n".formatted(name, purpose)));
    return usage.replace("\n  LAB ", "\n" + rows + "\n  LAB ");
  }

  private Map<String, String> graderTargets() {
    if (!canGrade) {
      return Map.of();
    }
    Map<String, String> targets = new LinkedHashMap<>();
    targets.put("grade", "show your points for each part, and what to fix next");
    for (Lab lab : labs) {
      targets.put(
          HandoutGrader.handInTarget(lab.part()),
          "check the submission policy, and pack %s for upload".formatted(displayName(lab.part())));
    }
    return targets;
  }

  /** The README's make commands, without aliases. */
  private List<String> commands() {
    List<String> commands = new ArrayList<>();
    graderTargets().forEach((name, purpose) -> commands.add(command(name, purpose)));
    Set<String> testClasses = new HashSet<>();
    labs.stream()
        .filter(lab -> testClasses.add(lab.testClass()) || !lab.isTorture())
        .forEach(lab -> commands.add(command(lab.name(), lab.description())));
    labs.stream()
        .filter(lab -> lab.withScriptTestClass().isPresent())
        .findFirst()
        .map(lab -> command("play " + lab.name(), "the playground: drive your servers by hand"))
        .ifPresent(commands::add);
    return commands;
  }

  private static String command(String target, String purpose) {
    return "make %-12s # %s".formatted(target, purpose);
  }

  private String firstStep() throws IOException {
    Lab first = Course.targetsOf(course.newestLabs(), project).getFirst();
    return FirstTest.of(first).toMarkdown();
  }

  private boolean isWritten(String packageName) {
    return labs.stream().anyMatch(lab -> lab.studentPackages().contains(packageName));
  }

  /** The README's list of what students implement and what they get precompiled. */
  private List<String> taskLines() throws IOException {
    List<String> all = labs.stream().map(Lab::part).distinct().toList();
    List<String> lines = new ArrayList<>();
    for (String part : all) {
      if (course.newestLabs().contains(part)) {
        lines.addAll(describeTask(part));
      }
    }
    List<String> supplied = List.copyOf(course.supplied().keySet());
    List<String> provided = supplied.stream().filter(name -> !isWritten(name)).toList();
    if (!provided.isEmpty()) {
      lines.add("* **Provided in compiled form**, in `lib`: " + listPackages(provided) + ".");
      lines.add(
          "  You can build on this code without doing the lab it comes from; the interfaces you call are in `src/main/java`.");
      lines.add("  To use your own implementation instead, copy it into `src/main/java`.");
    }
    List<String> duplicated = supplied.stream().filter(this::isWritten).toList();
    if (!duplicated.isEmpty()) {
      lines.add("* **Yours, or the course's:** `lib` also has " + listPackages(duplicated) + ".");
      lines.add(
          "  Your files take precedence, even if they are still skeletons. To use the course's version of a package, move them out of `src/main/java`, and leave its interfaces.");
    }
    List<String> earlier = all.stream().filter(it -> !course.newestLabs().contains(it)).toList();
    if (!earlier.isEmpty()) {
      lines.add("\nYou can still work on the earlier labs:\n");
      for (String part : earlier) {
        lines.addAll(describeTask(part));
        if (canGrade && course.assignmentFor(part).isPresent()) {
          lines.add(
              "  Grade it with `make RUN=\"-run %s\" grade`, and pack it with `make %s`."
                  .formatted(part, HandoutGrader.handInTarget(part)));
        }
      }
    }
    return lines;
  }

  private List<String> describeTask(String part) throws IOException {
    List<String> files = new ArrayList<>();
    List<String> lines = new ArrayList<>();
    for (String name : testPackages(part)) {
      List<String> skeletons = skeletonClassNames(name);
      if (!skeletons.isEmpty()) {
        files.add("%s in `src/main/java/%s`".formatted(String.join(", ", skeletons), name));
      }
      if (wasSuppliedFirst(name)) {
        lines.add(
            "  To start, copy the files in `%s%s` there, without their `.txt`."
                .formatted(StudentRepository.STARTER_CODE, name));
      }
    }
    lines.addFirst("  You implement " + String.join(", and ", files) + ".");
    lines.addFirst(heading(part));
    return lines;
  }

  /** Then students could have written their own, so the skeleton came as starter code. */
  private boolean wasSuppliedFirst(String packageName) throws IOException {
    for (Course.Assignment assignment : course.assignments()) {
      List<Lab> targets = Course.targetsOf(assignment.labs(), project);
      if (Lab.packagesOf(targets).contains(packageName)) {
        return Lab.precompiledPackages(targets).contains(packageName)
            && course.supplied().containsKey(packageName);
      }
    }
    return false;
  }

  private String listPackages(List<String> names) throws IOException {
    List<Lab> all = Lab.all(project);
    return names.stream()
        .map(name -> "`%s` (%s)".formatted(name, displayName(Lab.numberOwning(name, all))))
        .collect(Collectors.joining(", "));
  }

  private Set<String> testPackages(String part) {
    return labs.stream()
        .filter(lab -> lab.part().equals(part))
        .map(Lab::testPackage)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private List<String> skeletonClassNames(String packageName) throws IOException {
    Path skeletons = project.skeletons();
    return SourceFiles.in(skeletons).stream()
        .map(skeletons::relativize)
        .filter(file -> file.startsWith(packageName))
        .map(file -> "`" + file.getFileName().toString().replace(".java", "") + "`")
        .toList();
  }

  /** For example "Lab 3", or a custom lab's name. */
  static String displayName(String part) {
    return Character.isDigit(part.charAt(0)) ? "Lab " + part : part;
  }

  private String heading(String part) throws IOException {
    Path page = LabPages.pageOf(part);
    if (!Files.exists(folder.resolve(page))) {
      return "* **%s.**".formatted(displayName(part));
    }
    String title = Files.readAllLines(folder.resolve(page)).getFirst().replaceFirst("^#+ *", "");
    return "* **%s.** See [%s](%s) for the assignment.".formatted(title, page, page);
  }
}
