package labkit.processes.remote;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;

/** A stub process with the given streams. */
final class FakeProcess extends Process {

  /** The handle of a real process that has exited, so that killing it is harmless. */
  private static final ProcessHandle HANDLE = ended();

  private final InputStream output;
  private final OutputStream input;
  private final InputStream errors;

  FakeProcess(InputStream output, OutputStream input) {
    this(output, input, InputStream.nullInputStream());
  }

  FakeProcess(InputStream output, OutputStream input, InputStream errors) {
    this.errors = errors;
    this.output = output;
    this.input = input;
  }

  private static ProcessHandle ended() {
    try {
      Process process = new ProcessBuilder(List.of("true")).start();
      process.onExit().join();
      return process.toHandle();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public InputStream getInputStream() {
    return output;
  }

  @Override
  public InputStream getErrorStream() {
    return errors;
  }

  @Override
  public OutputStream getOutputStream() {
    return input;
  }

  @Override
  public int waitFor() {
    return 1;
  }

  @Override
  public int exitValue() {
    return 1;
  }

  @Override
  public ProcessHandle toHandle() {
    return HANDLE;
  }

  @Override
  public void destroy() {
    try {
      output.close();
      input.close();
    } catch (IOException _) {
      // Nothing more will be read.
    }
  }
}
