package labkit.processes;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import labrpc.json.Json;
import raft.ApplyChannel;
import raft.Persister;

/**
 * Loads the classes that a node will need, before it is used. The classes of the code under test
 * are loaded but not initialized, so none of that code runs.
 */
final class ClassPreloader {

  private ClassPreloader() {}

  static void run() {
    Thread.ofVirtual().start(new Persister()::readRaftState);
    new ApplyChannel().close();
    Json.register();
    Values.prepare();
    Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(Path::of)
        .filter(Files::isDirectory)
        .forEach(ClassPreloader::load);
  }

  private static void load(Path folder) {
    try (Stream<Path> files = Files.walk(folder)) {
      files
          .map(file -> folder.relativize(file).toString())
          .filter(file -> file.endsWith(".class") && !file.contains("Test"))
          .map(file -> file.replace(".class", "").replace(File.separatorChar, '.'))
          .forEach(ClassPreloader::load);
    } catch (IOException _) {
      // The classes are loaded when they are needed.
    }
  }

  private static void load(String className) {
    try {
      Class<?> loaded = Class.forName(className, false, ClassPreloader.class.getClassLoader());
      Object _ = loaded.getDeclaredMethods(); // and the classes of their arguments
      Object _ = loaded.getDeclaredConstructors();
    } catch (ClassNotFoundException | LinkageError _) {
      // The error shows again when the class is used.
    }
  }
}
