package labkit.grader;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.nio.file.Files;
import java.nio.file.Path;
import labkit.files.FileTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SubmissionAuditTest {

  @Test
  void aMutableStaticFieldCostsAttempts(@TempDir Path classes) throws IOException {
    Files.write(
        FileTree.withParents(classes.resolve("raft/Shared.class")),
        ClassFile.of()
            .build(
                ClassDesc.of("raft.Shared"),
                type -> type.withField("leader", ConstantDescs.CD_int, ClassFile.ACC_STATIC)));

    assertThat(SubmissionAudit.isSuspect(classes)).isTrue();
  }
}
