package handout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.files.FileTree;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how {@code build/jdk} chooses a JDK. The JDKs are fakes, with release numbers higher than
 * that of any real JDK on this machine.
 */
class JdkChoiceTest {

  private static final String HOTSPOT = "JVM_VARIANT=\"Hotspot\"";
  private static final String OPENJ9 = "JVM_VARIANT=\"Openj9\"";

  @TempDir Path folder;

  @BeforeEach
  void createProjectForRelease900() throws IOException {
    FileTree.copy(Path.of("build/jdk"), folder.resolve("build/jdk"));
    Files.writeString(
        folder.resolve("pom.xml"), "<maven.compiler.release>900</maven.compiler.release>\n");
  }

  @Test
  void prefersThePomsReleaseToANewerJdkOnThePath() throws IOException {
    putOnPath(createJdk("elsewhere", 901, HOTSPOT));
    Path wanted = createJdk("home/.jdks/wanted", 900, HOTSPOT);
    assertThat(chosenJdk("")).isEqualTo(wanted);
  }

  @Test
  void prefersTheJdkOnThePathWithinARelease() throws IOException {
    Path onPath = createJdk("elsewhere", 900, HOTSPOT);
    putOnPath(onPath);
    createJdk("home/.jdks/other", 900, HOTSPOT);
    assertThat(chosenJdk("")).isEqualTo(onPath);
  }

  @Test
  void fallsBackToANewerRelease() throws IOException {
    Path onPath = createJdk("elsewhere", 902, HOTSPOT);
    putOnPath(onPath);
    createJdk("home/.jdks/later", 901, HOTSPOT);
    createJdk("home/.jdks/old", 899, HOTSPOT);
    assertThat(chosenJdk("")).isEqualTo(onPath);
  }

  @Test
  void honorsJavaHome() throws IOException {
    createJdk("home/.jdks/wanted", 900, HOTSPOT);
    Path later = createJdk("elsewhere", 901, HOTSPOT);
    assertThat(chosenJdk(later.toString())).isEqualTo(later);
  }

  @Test
  void noticesAChangedJavaHome() throws IOException {
    Path usual = createJdk("home/.jdks/usual", 900, HOTSPOT);
    Path other = createJdk("elsewhere", 901, HOTSPOT);
    assertThat(chosenJdk("")).isEqualTo(usual);
    assertThat(chosenJdk(other.toString())).isEqualTo(other);
    assertThat(chosenJdk("")).isEqualTo(usual);
  }

  @Test
  void cachesItsChoice() throws IOException {
    Path usual = createJdk("home/.jdks/usual", 900, HOTSPOT);
    assertThat(chosenJdk("")).isEqualTo(usual);
    putOnPath(createJdk("installed-later", 900, HOTSPOT));
    assertThat(chosenJdk("")).isEqualTo(usual);
  }

  @Test
  void forgetsADeletedJdk() throws IOException {
    Path first = createJdk("home/.jdks/first", 900, HOTSPOT);
    Path later = createJdk("home/.jdks/later", 901, HOTSPOT);
    assertThat(chosenJdk("")).isEqualTo(first);
    FileTree.delete(first);
    assertThat(chosenJdk("")).isEqualTo(later);
  }

  @Test
  void noticesThatALinkLeadsToAnotherJdk() throws IOException {
    Path usual = createJdk("home/.jdks/usual", 900, HOTSPOT);
    Path old = createJdk("old", 899, HOTSPOT);
    Path current = folder.resolve("current");

    for (Path linked : List.of(usual, old, usual)) {
      Files.deleteIfExists(current);
      Files.createSymbolicLink(current, linked);
      assertThat(chosenJdk(current.toString())).isEqualTo(linked.equals(old) ? usual : current);
    }
  }

  @Test
  void skipsAJdkWithoutHotspot() throws IOException {
    Path openj9 = createJdk("elsewhere", 900, OPENJ9);
    Path usual = createJdk("home/.jdks/usual", 900, HOTSPOT);
    assertThat(runScript(openj9.toString()).err())
        .contains(
            "The JVM of %s is OpenJ9, and the kit needs HotSpot. Using %s instead.\n"
                .formatted(openj9, usual));
    assertThat(chosenJdk(openj9.toString())).isEqualTo(usual);
  }

  @Test
  void failsIfNoJdkHasHotspot() throws IOException {
    Path openj9 = createJdk("home/.jdks/semeru", 900, OPENJ9);
    assertThat(runScript("").err().strip())
        .isEqualTo(
            "The JVM of %s is OpenJ9, and the kit needs HotSpot. No JDK 900 or newer was found:"
                    .formatted(openj9)
                + " install one (for example, from adoptium.net) or point JAVA_HOME at it");
  }

  // ---- Helpers

  private Path chosenJdk(String javaHome) {
    List<String> printed = runScript(javaHome).out();
    assertThat(printed).hasSize(1);
    return Path.of(printed.getFirst());
  }

  private HandoutCopy.Output runScript(String javaHome) {
    return HandoutCopy.run(
        folder,
        "HOME='%1$s/home' PATH='%1$s/bin':\"$PATH\" JAVA_HOME='%2$s' sh build/jdk"
            .formatted(folder, javaHome));
  }

  /** Creates a folder that looks like a JDK. */
  private Path createJdk(String name, int release, String extraProperty) throws IOException {
    Path jdk = folder.resolve(name);
    writeExecutable(jdk.resolve("bin/javac"), "");
    Files.writeString(
        jdk.resolve("release"), "JAVA_VERSION=\"%d.0.1\"%n%s%n".formatted(release, extraProperty));
    return jdk;
  }

  private void putOnPath(Path jdk) throws IOException {
    writeProgram("java", "echo '    java.home = %s' >&2%n".formatted(jdk));
  }

  private void writeProgram(String name, String script) throws IOException {
    writeExecutable(folder.resolve("bin").resolve(name), "#!/bin/sh\n" + script);
  }

  private static void writeExecutable(Path file, String text) throws IOException {
    Files.writeString(FileTree.withParents(file), text);
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }
}
