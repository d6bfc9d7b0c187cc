package labkit.handout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.files.FileTree;
import labkit.files.GeneratedFolder;
import labkit.packaging.Archive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HandoutFolderTest {

  @TempDir private Path root;

  private HandoutFolder build() throws IOException {
    HandoutFolder staging = new HandoutFolder(root.resolve("staging"), "lab4");
    write(staging, "src/Rsm.java", "skeleton");
    staging.seal(List.of("4"));
    HandoutFolder handout = new HandoutFolder(root.resolve("out"), "lab4");
    assertThat(handout.findWork()).isEmpty();
    handout.replaceWith(staging);
    return handout;
  }

  private static Path write(HandoutFolder handout, String name, String text) throws IOException {
    return Files.writeString(FileTree.withParents(handout.folder().resolve(name)), text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"..", "../src", "a/b", "CS 451", "-rf", ".git", "lab4.zip", "lab4."})
  void refusesANameThatIsNotAPlainFolderName(String name) {
    assertThatThrownBy(() -> new HandoutFolder(root, name)).hasMessageStartingWith("NAME must");
  }

  @ParameterizedTest
  @ValueSource(strings = {"lab4", "lab4.zip", "lab4/.checksums", "lab4/src"})
  void anUntouchedHandoutCanBeReplacedEvenIfPartOfItIsGone(String name) throws IOException {
    HandoutFolder handout = build();
    write(handout, "target/lab.aot", "build output");
    FileTree.delete(handout.out().resolve(name));
    assertThat(handout.findWork()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"src/Rsm.java", "notes.txt", ".git/HEAD", "target/timeline/mine.play"})
  void findsWorkWithOrWithoutChecksums(String name) throws IOException {
    HandoutFolder handout = build();
    Path work = write(handout, name, "mine");
    assertThat(handout.findWork()).contains(work);
    Files.delete(handout.folder().resolve(GeneratedFolder.CHECKSUMS));
    assertThat(handout.findWork()).contains(work);
  }

  @Test
  void leavesEverythingElseInTheOutputFolderAlone() throws IOException {
    Path notes = Files.writeString(FileTree.withParents(root.resolve("out/notes.txt")), "mine");
    build();
    assertThat(notes).hasContent("mine");
  }

  @Test
  void anEditedZipIsWorkAndVouchesForNothing() throws IOException {
    HandoutFolder handout = build();
    String entry = String.join(" ", Archive.read(handout.zip(), _ -> true).keySet());
    try (FileSystem zip = FileSystems.newFileSystem(handout.zip())) {
      Files.writeString(zip.getPath(entry), "mine");
    }
    assertThat(handout.findWork()).contains(handout.zip());
    Path work = write(handout, "src/Rsm.java", "mine");
    assertThat(handout.findWork()).contains(work);
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft-labs", "cs451"})
  void noZipUnpacksOverAnother(String name) throws IOException {
    assertThat(
            List.of(
                unpack(name, "3", "Raft"),
                unpack(name, "4", "skeleton"),
                unpack(name, "4", "fixed")))
        .doesNotHaveDuplicates()
        .allMatch(entry -> entry.matches("(raft-labs-[34]|cs451)-\\w{6}/src/Rsm.java"));
  }

  private String unpack(String name, String lab, String source) throws IOException {
    HandoutFolder handout = new HandoutFolder(root.resolve(lab + source), name);
    write(handout, "src/Rsm.java", source);
    handout.seal(List.of(lab));
    return String.join(" ", Archive.read(handout.zip(), _ -> true).keySet());
  }
}
