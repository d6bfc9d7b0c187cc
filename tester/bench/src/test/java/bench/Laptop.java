package bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import labkit.files.FileTree;

/**
 * Hardware that a command is made to see. Nothing is added or taken away: the command merely gets
 * other answers from the C library. This needs Linux and a C compiler.
 */
record Laptop(int cores, int gigabytes) {

  private String librarySource() {
    return """
    #define _GNU_SOURCE
    #include <dlfcn.h>
    #include <sched.h>
    #include <unistd.h>

    long sysconf(int name) {
      long (*next)(int) = dlsym(RTLD_NEXT, "sysconf");
      switch (name) {
        case _SC_NPROCESSORS_CONF: case _SC_NPROCESSORS_ONLN: return %1$d;
        case _SC_PHYS_PAGES: return (%2$dL << 30) / next(_SC_PAGESIZE);
        default: return next(name);
      }
    }

    int sched_getaffinity(pid_t process, size_t size, cpu_set_t *cores) {
      CPU_ZERO_S(size, cores);
      for (int core = 0; core < %1$d; core++) CPU_SET_S(core, size, cores);
      return 0;
    }
    """
        .formatted(cores, gigabytes);
  }

  /** The command as it must be typed to see this hardware. The library goes into the folder. */
  String run(String command, Path folder) throws IOException, InterruptedException {
    Path source = FileTree.withParents(folder.resolve("laptop.c"));
    Path library = folder.resolve("laptop-%d-%d.so".formatted(cores, gigabytes));
    Files.writeString(source, librarySource());
    ProcessBuilder compiler =
        new ProcessBuilder("cc", "-shared", "-fPIC", "-o", library.toString(), source.toString());
    if (compiler.inheritIO().start().waitFor() != 0) {
      throw new IOException("cannot compile " + source);
    }
    return "env LD_PRELOAD='%s' %s".formatted(library, command);
  }
}
