package labkit.solution;

import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.KitJar;
import labkit.Lab;
import labkit.files.SourceText;
import labkit.usercode.ClassList;

/**
 * Finds the tests that a student has added to a handout. As with {@code go test}, a lab's usual
 * target runs those in its package. A test outside the labs' packages runs with every lab that
 * compiles the code it uses.
 */
public final class OwnTests {

  private OwnTests() {}

  /** The source files, which may include helpers that have no tests. */
  public static List<Path> sources(Lab lab) {
    boolean isUsualTarget =
        !lab.isTorture()
            && !Lab.isScriptClass(lab.testClass())
            && lab.withFolderTestClass().filter(lab::equals).isEmpty();
    if (!KitJar.isInHandout() || !isUsualTarget) {
      return List.of();
    }
    Path root = lab.project().testSources();
    Set<String> labPackages = Lab.allPackages(lab.project());
    return SourceFolder.read(root).files().stream()
        .filter(file -> !KitFiles.isKitFile(file))
        .filter(file ->
            file.startsWith(lab.testPackage())
                || (labPackages.stream().noneMatch(file::startsWith)
                    && !usesOtherLab(root.resolve(file), lab)))
        .map(root::resolve)
        .toList();
  }

  private static boolean usesOtherLab(Path file, Lab lab) {
    String text = SourceText.of(file).text();
    return lab.otherPackages().stream()
        .map(name -> Pattern.compile("\\b" + Pattern.quote(name) + "\\.(?!rpc\\.)[\\w*]"))
        .anyMatch(mention -> mention.matcher(text).find());
  }

  /** Lists, for the lab's workers, the classes in this folder that come from those sources. */
  static void writeList(Lab lab, Path classes) throws IOException {
    Set<String> fileNames =
        sources(lab).stream().map(it -> it.getFileName().toString()).collect(Collectors.toSet());
    if (fileNames.isEmpty()) {
      return;
    }
    Set<String> otherLabs = Lab.allPackages(lab.project());
    otherLabs.remove(lab.testPackage());
    List<String> names = new ArrayList<>();
    for (String name : ClassList.namesIn(classes)) {
      // A file may declare several classes, and its folder need not match their package.
      String file =
          ClassFile.of()
              .parse(classes.resolve(name + ".class"))
              .findAttribute(Attributes.sourceFile())
              .map(it -> it.sourceFile().stringValue())
              .orElse("");
      Path source = Path.of(name).resolveSibling(file);
      if (fileNames.contains(file)
          && !KitFiles.isKitFile(source)
          && otherLabs.stream().noneMatch(source::startsWith)) {
        names.add(name.replace(classes.getFileSystem().getSeparator(), "."));
      }
    }
    ClassList.ownTestsOf(lab.testClass()).write(classes, names);
  }
}
