package labkit.processes.remote;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.ObjectOutputStream;
import java.lang.constant.Constable;
import java.lang.invoke.SerializedLambda;
import labkit.cluster.ServerFactory;
import labkit.cluster.internal.ServerProcesses;

/**
 * Runs the servers of an instructor's custom lab in separate processes (nodes), by serializing
 * their factory. {@code labkit.cluster} loads this class as a service. A factory that captures the
 * test's objects cannot be sent, so its servers stay in this process unless the test uses {@link
 * ServerPrograms#servers}.
 */
public final class ServerNodes implements ServerProcesses {

  @Override
  public ServerFactory servers(ServerFactory local, int count) {
    ByteArrayOutputStream serialized = new ByteArrayOutputStream();
    try (LambdaOutput out = new LambdaOutput(serialized)) {
      out.writeObject(local);
    } catch (IOException _) {
      return local;
    }
    return ServerPrograms.inProcesses(ServerFactory.class, serialized.toByteArray(), count);
  }

  /** Serializes a lambda that captures only numbers, strings, enums and other such lambdas. */
  private static final class LambdaOutput extends ObjectOutputStream {

    LambdaOutput(ByteArrayOutputStream out) throws IOException {
      super(out);
      enableReplaceObject(true);
    }

    @Override
    protected Object replaceObject(Object object) throws NotSerializableException {
      Class<?> type = object.getClass();
      if (type == SerializedLambda.class
          || type == Object[].class // a lambda's captured arguments
          || object instanceof Constable) { // immutable, so a copy behaves like the original
        return object;
      }
      throw new NotSerializableException(type.getName());
    }
  }
}
