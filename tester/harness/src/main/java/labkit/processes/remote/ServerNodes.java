package labkit.processes.remote;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.ObjectOutputStream;
import java.lang.invoke.SerializedLambda;
import labkit.cluster.ServerFactory;
import labkit.cluster.ServerProcesses;

/**
 * Puts the servers of a lab of one's own into processes; {@code labkit.cluster} finds this class as
 * a service. Their factory is sent to the processes. That is impossible if it uses an object that
 * the test may use, too; then the servers stay here, unless the factory itself uses {@link
 * ServerPrograms#servers}.
 */
public final class ServerNodes implements ServerProcesses {

  @Override
  public ServerFactory servers(ServerFactory own, int count) {
    ByteArrayOutputStream lambda = new ByteArrayOutputStream();
    try (LambdaOutput out = new LambdaOutput(lambda)) {
      out.writeObject(own);
    } catch (IOException _) {
      return own;
    }
    return ServerPrograms.inProcesses(ServerFactory.class, lambda.toByteArray(), count);
  }

  /** Writes a lambda that uses only numbers, texts and other lambdas of this kind. */
  private static final class LambdaOutput extends ObjectOutputStream {

    LambdaOutput(ByteArrayOutputStream out) throws IOException {
      super(out);
      enableReplaceObject(true);
    }

    @Override
    protected Object replaceObject(Object used) throws NotSerializableException {
      Class<?> type = used.getClass();
      if (type == SerializedLambda.class
          || type == Object[].class // what a lambda uses
          || type.getPackageName().equals("java.lang")
          || used instanceof Enum) {
        return used;
      }
      throw new NotSerializableException(type.getName());
    }
  }
}
