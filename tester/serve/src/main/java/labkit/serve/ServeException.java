package labkit.serve;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** A reason why the service cannot run. The message is one line, meant for the user. */
public final class ServeException extends Exception {

  ServeException(String message) {
    super(message);
  }

  static ServeException cannotUse(Path path, IOException cause) {
    String reason =
        switch (cause) {
          case AccessDeniedException _ -> "permission denied";
          case NoSuchFileException e -> e.getFile() + " does not exist";
          case FileAlreadyExistsException e -> e.getFile() + " is not a folder";
          case FileSystemException e when e.getReason() != null -> e.getReason();
          default -> cause.getMessage();
        };
    return new ServeException("Cannot use " + path + ": " + reason);
  }
}
