package released;

import static labkit.ProjectLayout.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import labkit.files.FileTree;
import labkit.solution.KitFiles;
import org.junit.jupiter.api.Test;

/** A copy of a contract counts as edited only if the student changed its code. */
class ContractCopiesTest {

  private static final Path CONTRACT = Path.of("raft", "RaftPeer.java");

  @Test
  void aReleasedContractIsNotEdited() throws IOException {
    Path sources = Release.last().file("java");
    assertThat(FileTree.files(sources))
        .contains(sources.resolve(CONTRACT))
        .allSatisfy(file ->
            assertThat(KitFiles.isEditedContract(sources.relativize(file), Files.readString(file)))
                .isFalse());
  }

  @Test
  void onlyAChangeToTheCodeIsAnEdit() throws IOException {
    String text = Files.readString(CURRENT.mainSources().resolve(CONTRACT));

    assertThat(KitFiles.isEditedContract(CONTRACT, text.replace("/**", "// Mine.\n\t/** Note:")))
        .isFalse();
    assertThat(KitFiles.isEditedContract(CONTRACT, text.replace("void kill", "int kill"))).isTrue();
  }
}
