package labkit.handout;

import java.io.IOException;
import java.lang.classfile.ClassModel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.files.FileTree;
import labkit.files.SourceText;
import labkit.handout.leaks.LeakGate;
import labkit.handout.leaks.Secret;
import labkit.handout.leaks.SecretTexts;
import labkit.packaging.Archive;
import labkit.solution.KitFiles;
import labkit.solution.Verifier;
import org.apache.commons.lang3.StringUtils;

/**
 * Lists a course's secrets for the {@link LeakGate}: its solutions, the tests and scripts that it
 * withholds, and its keys. Each is secret as source and as class files. The only exception is a jar
 * that the course supplies.
 */
final class CourseSecrets {

  private static final Pattern STARTER_CODE = Pattern.compile("Your (code|data) here");
  private static final String REST_OF_DECLARATION = "\\s*\\([^)]*\\)\\s*(throws\\s|\\{)";
  private static final Pattern KEY = Pattern.compile("\\p{XDigit}{64}");

  private final ProjectLayout project;
  private final Course course;
  private final Set<String> labPackages;
  private final SecretTexts texts = new SecretTexts();
  private final Map<Pattern, Secret> phrases = new LinkedHashMap<>();
  private final Map<String, Secret> byTestMethod = new HashMap<>();

  /** The keys are paths below a source root. */
  private final Map<String, Secret> bySourceFile = new HashMap<>();

  private CourseSecrets(ProjectLayout project, Course course) {
    this.project = project;
    this.course = course;
    labPackages = Lab.allPackages(project);
  }

  /**
   * Builds the gate for a course whose supplied jars are known.
   *
   * @param privateScripts relative to the folder of scripts
   */
  static LeakGate gateFor(
      ProjectLayout project,
      Course course,
      HandoutRequest request,
      List<Path> plans,
      Set<Path> privateScripts)
      throws IOException {
    CourseSecrets secrets = new CourseSecrets(project, course);
    secrets.addSolutions(request);
    secrets.addTests();
    secrets.addScripts(privateScripts);
    secrets.addKeys(plans);
    Set<String> jars =
        course.supplied().values().stream()
            .flatMap(supply -> supply.jars().stream())
            .collect(Collectors.toSet());
    return new LeakGate(secrets.texts, secrets.phrases, secrets::findIn, jars);
  }

  private void addSolutions(HandoutRequest request) throws IOException {
    List<String> starterCode = new ArrayList<>();
    for (Path file : SourceFiles.javaIn(project.skeletons())) {
      starterCode.add(text(project.skeletons().resolve(file)));
    }
    // A skeleton without the marker may be a solution that someone has copied there.
    starterCode.removeIf(text -> !STARTER_CODE.matcher(text).find());
    SourceFiles.javaIn(project.mainSources()).stream()
        .filter(KitFiles::isContract)
        .forEach(file -> starterCode.add(text(project.mainSources().resolve(file))));

    List<Path> roots = new ArrayList<>(List.of(project.mainSources()));
    roots.addAll(FileTree.entries(project.separateSolutions()));
    for (String variable : List.of("RAFT", "SOLUTION")) {
      String folder = request.environment().get(variable);
      if (StringUtils.isNotBlank(folder) && Files.isDirectory(Path.of(folder))) {
        roots.add(Path.of(folder));
      }
    }
    Map<Secret, String> hidden = new LinkedHashMap<>();
    for (Path root : roots) {
      for (Path file : SourceFiles.javaIn(root)) {
        if (!KitFiles.isKitCopy(file)) {
          Secret secret =
              new Secret(
                  "your solution's " + root.resolve(file),
                  "add a \"Your code here\" comment if it is starter code");
          hidden.put(secret, text(root.resolve(file)));
          bySourceFile.putIfAbsent(nameOf(file), new Secret(secret.name() + ", compiled", ""));
        }
      }
    }
    texts.addAll(hidden, starterCode);
  }

  private void addTests() throws IOException {
    Map<Path, String> published = new HashMap<>();
    Map<Secret, String> hidden = new LinkedHashMap<>();
    for (Path file : SourceFiles.javaIn(project.testSources())) {
      String text = text(project.testSources().resolve(file));
      if (course.privateFiles().contains(file.toString())) {
        Secret secret =
            new Secret(
                "the private " + file,
                "list it in build/lab-tests and add OVERRIDE=%s to publish it".formatted(file));
        hidden.put(secret, text);
        bySourceFile.put(nameOf(file), secret);
      } else if (!KitFiles.isLabTest(file)) {
        Secret secret = new Secret("the private " + file, "");
        hidden.put(secret, text);
        bySourceFile.put(nameOf(file), secret);
      } else {
        published.put(file, text);
      }
    }
    for (Map.Entry<Path, Set<String>> each :
        RedactedTest.byFile(course.withheldTests(), project).entrySet()) {
      Set<String> tests = each.getValue();
      String original = published.get(each.getKey());
      if (original != null) {
        RedactedTest redacted = RedactedTest.of(original, tests);
        published.put(each.getKey(), redacted.source());
        String name = "the withheld " + String.join(" or ", tests);
        hidden.put(new Secret(name, ""), redacted.removedText());
      }
      for (String test : tests) {
        Secret secret = new Secret("the withheld " + test, "");
        byTestMethod.put(test, secret);
        phrases.put(Pattern.compile(Pattern.quote(test) + REST_OF_DECLARATION), secret);
      }
    }
    texts.addAll(hidden, published.values());
  }

  private void addScripts(Set<Path> privateScripts) throws IOException {
    List<String> published = new ArrayList<>();
    Map<Secret, String> hidden = new LinkedHashMap<>();
    for (Path file : SourceFiles.in(project.scripts())) {
      if (privateScripts.contains(project.scripts().relativize(file))) {
        hidden.put(new Secret("the private " + file, ""), text(file));
      } else {
        published.add(text(file));
      }
    }
    texts.addAll(hidden, published);
  }

  private void addKeys(List<Path> plans) {
    for (Path plan : plans) {
      Path file = plan.resolveSibling(plan.getFileName() + ".key");
      if (Files.isReadable(file)) {
        KEY.matcher(text(file))
            .results()
            .limit(1)
            .forEach(key ->
                phrases.put(Pattern.compile(key.group()), new Secret("the key " + file, "")));
      }
    }
  }

  private Optional<Secret> findIn(ClassModel model) {
    String source = Verifier.fileOf(model).replaceFirst("(\\$.*|\\.java)?$", ".java");
    if (bySourceFile.containsKey(source)) {
      return Optional.of(bySourceFile.get(source));
    }
    String packageName = StringUtils.substringBefore(source, '/');
    if (labPackages.contains(packageName) && !KitFiles.isKitFile(Path.of(source))) {
      // The course's own Raft, say, whose sources this checkout may never have seen.
      return Optional.of(new Secret("a compiled solution for " + packageName, ""));
    }
    return byTestMethod.isEmpty()
        ? Optional.empty()
        : model.methods().stream()
            .map(method -> method.methodName().stringValue())
            .filter(byTestMethod::containsKey)
            .map(byTestMethod::get)
            .findFirst();
  }

  private static String nameOf(Path file) {
    return Archive.entryName(Path.of(""), file);
  }

  private static String text(Path file) {
    return SourceText.of(file).text();
  }
}
