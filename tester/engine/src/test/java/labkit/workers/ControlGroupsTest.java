package labkit.workers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import labkit.files.FileTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ControlGroupsTest {

  @TempDir private Path folder;

  private ControlGroups groups() {
    return new ControlGroups(folder.resolve("membership"), folder.resolve("mount"));
  }

  private void write(String file, String line) throws IOException {
    Files.writeString(FileTree.withParents(folder.resolve(file)), line + "\n");
  }

  @Test
  void findsTheLimitsThatSlurmSetsOnAnAncestor() throws IOException {
    write("membership", "0::/slurm/job_7/step_batch/user/task_0");
    write("mount/slurm/job_7/step_batch/user/task_0/memory.max", "max");
    write("mount/slurm/job_7/memory.max", "" + (300 << 20));
    write("mount/slurm/memory.max", "" + (400 << 20));
    write("mount/slurm/job_8/memory.max", "" + (100 << 20));
    write("mount/slurm/pids.max", "2000");

    assertThat(groups().memoryMb()).isEqualTo(300);
    assertThat(groups().maxProcesses()).isEqualTo(2000);
  }

  /** A container has its own group at the root, whatever that is called outside. */
  @Test
  void findsAContainersLimitsInVersion1() throws IOException {
    write("membership", "8:pids:/docker/1f\n4:memory:/docker/1f\n0::/");
    write("mount/memory/memory.limit_in_bytes", "" + (300 << 20));
    write("mount/pids/pids.max", "1024");

    assertThat(groups().memoryMb()).isEqualTo(300);
    assertThat(groups().maxProcesses()).isEqualTo(1024);
  }

  @Test
  void withoutGroupsOnlyTheMachinesMemoryIsALimit() {
    assertThat(groups().memoryMb()).isBetween(1L, Long.MAX_VALUE >> 21);
    assertThat(groups().maxProcesses()).isEqualTo(Long.MAX_VALUE);
  }
}
