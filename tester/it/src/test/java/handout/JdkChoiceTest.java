package handout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import labkit.FileTree;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Which JDK {@code build/env} chooses. The JDKs are folders without a JVM, and their releases later
 * than any that may be on this machine.
 */
class JdkChoiceTest {

  private static final String HOTSPOT = "JVM_VARIANT=\"Hotspot\"";
  private static final String OPENJ9 = "JVM_VARIANT=\"Openj9\"";

  @TempDir Path folder;

  @BeforeEach
  void aProjectForRelease900() throws IOException {
    for (String script : List.of("build/env", "build/jdk")) {
      FileTree.copy(Path.of(script), folder.resolve(script));
    }
    Files.writeString(
        folder.resolve("pom.xml"), "<maven.compiler.release>900</maven.compiler.release>\n");
    program(
        "mvn",
        """
        echo run >>maven-runs
        for word; do
          case $word in -Dlists=*) echo pom.xml >"${word#*=}.all"; : >"${word#*=}.solution" ;; esac
        done
        """);
  }

  @Test
  void theReleaseOfThePomComesBeforeALaterOneOnThePath() throws IOException {
    onPath(jdk("elsewhere", 901, HOTSPOT));
    Path wanted = jdk("home/.jdks/wanted", 900, HOTSPOT);
    assertThat(chosen("")).isEqualTo(wanted);
  }

  @Test
  void theOneOnThePathComesBeforeOthersOfItsRelease() throws IOException {
    Path onPath = jdk("elsewhere", 900, HOTSPOT);
    onPath(onPath);
    jdk("home/.jdks/other", 900, HOTSPOT);
    assertThat(chosen("")).isEqualTo(onPath);
  }

  @Test
  void aLaterOneWillDoIfThereIsNoOther() throws IOException {
    Path onPath = jdk("elsewhere", 902, HOTSPOT);
    onPath(onPath);
    jdk("home/.jdks/later", 901, HOTSPOT);
    jdk("home/.jdks/old", 899, HOTSPOT);
    assertThat(chosen("")).isEqualTo(onPath);
  }

  @Test
  void javaHomeIsTheUsersChoice() throws IOException {
    jdk("home/.jdks/wanted", 900, HOTSPOT);
    Path later = jdk("elsewhere", 901, HOTSPOT);
    assertThat(chosen(later.toString())).isEqualTo(later);
  }

  @Test
  void aChangedJavaHomeIsNoticed() throws IOException {
    Path usual = jdk("home/.jdks/usual", 900, HOTSPOT);
    Path other = jdk("elsewhere", 901, HOTSPOT);
    assertThat(chosen("")).isEqualTo(usual);
    assertThat(chosen(other.toString())).isEqualTo(other);
    assertThat(chosen("")).isEqualTo(usual);
  }

  @Test
  void whatWasFoundIsRemembered() throws IOException {
    Path usual = jdk("home/.jdks/usual", 900, HOTSPOT);
    String old = jdk("old", 899, HOTSPOT).toString();
    assertThat(chosen("")).isEqualTo(usual);
    assertThat(chosen("")).isEqualTo(usual);
    assertThat(chosen(usual.toString())).isEqualTo(usual);
    assertThat(folder.resolve("maven-runs")).hasContent("run");
    Path file = folder.resolve("target/env.mk");
    FileTime time = Files.getLastModifiedTime(file);
    assertThat(chosen(old)).isEqualTo(usual);
    assertThat(look(old).err()).isEmpty();
    assertThat(folder.resolve("maven-runs")).hasContent("run");
    assertThat(Files.getLastModifiedTime(file)).isEqualTo(time);
  }

  @Test
  void aJdkWithoutHotspotIsPassedOver() throws IOException {
    Path openj9 = jdk("elsewhere", 900, OPENJ9);
    Path usual = jdk("home/.jdks/usual", 900, HOTSPOT);
    assertThat(look(openj9.toString()).err())
        .contains(
            "The JVM of %s is OpenJ9, and the kit needs HotSpot. Using %s instead.\n"
                .formatted(openj9, usual));
    assertThat(chosen(openj9.toString())).isEqualTo(usual);
  }

  @Test
  void aJdkWithoutHotspotIsNotEnough() throws IOException {
    Path openj9 = jdk("home/.jdks/semeru", 900, OPENJ9);
    assertThat(look("").out())
        .containsExactly(
            "The JVM of %s is OpenJ9, and the kit needs HotSpot. No JDK 900 or newer was found:"
                    .formatted(openj9)
                + " install one (say, from adoptium.net) or set JAVA_HOME to it");
  }

  // ---- steps

  /** The JDK that is written down for make. */
  private Path chosen(String javaHome) throws IOException {
    assertThat(look(javaHome).out()).isEmpty();
    List<String> lines = Files.readAllLines(folder.resolve("target/env.mk"));
    return lines.stream()
        .filter(line -> line.startsWith("JDK := "))
        .map(line -> Path.of(line.substring("JDK := ".length())))
        .findFirst()
        .orElseThrow();
  }

  private Repository.Printed look(String javaHome) {
    return Repository.type(
        folder,
        "HOME='%1$s/home' PATH='%1$s/bin':\"$PATH\" JAVA_HOME='%2$s' sh build/env mvn"
            .formatted(folder, javaHome));
  }

  /** A folder that looks like a JDK. */
  private Path jdk(String name, int release, String more) throws IOException {
    Path jdk = folder.resolve(name);
    executable(jdk.resolve("bin/javac"), "");
    Files.writeString(
        jdk.resolve("release"), "JAVA_VERSION=\"%d.0.1\"%n%s%n".formatted(release, more));
    return jdk;
  }

  private void onPath(Path jdk) throws IOException {
    program("java", "echo '    java.home = %s' >&2%n".formatted(jdk));
  }

  private void program(String name, String script) throws IOException {
    executable(folder.resolve("bin").resolve(name), "#!/bin/sh\n" + script);
  }

  private static void executable(Path file, String text) throws IOException {
    Files.writeString(FileTree.withParents(file), text);
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }
}
