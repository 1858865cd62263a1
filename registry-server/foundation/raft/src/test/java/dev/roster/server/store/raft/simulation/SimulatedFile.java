package dev.roster.server.store.raft.simulation;

import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;

/** What rewritten classes create in place of a {@link RandomAccessFile}. It passes its operations to the {@link SimulatedDisk}. */
public final class SimulatedFile extends RandomAccessFile {

    public SimulatedFile(File file, String mode) throws IOException {
        super(opening(file), mode);
        FileSubstitutes.disk().opened(getFD(), file.toPath());
    }

    private static File opening(File file) throws FileNotFoundException {
        try {
            FileSubstitutes.disk().open(file.toPath(), true);
            return file;
        } catch (IOException e) {
            throw new FileNotFoundException(e.getMessage());
        }
    }

    @Override
    public int read() throws IOException {
        FileSubstitutes.disk().read(getFD());
        return super.read();
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        FileSubstitutes.disk().read(getFD());
        return super.read(bytes, offset, length);
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[]{(byte) value});
    }

    @Override
    public void write(byte[] bytes) throws IOException {
        write(bytes, 0, bytes.length);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        FileSubstitutes.disk().write(getFD(), getFilePointer(), length);
        super.write(bytes, offset, length);
    }

    @Override
    public void setLength(long length) throws IOException {
        FileSubstitutes.disk().resize(getFD());
        super.setLength(length);
    }
}
