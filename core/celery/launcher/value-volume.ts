import { goneValue } from '#core/connection/value-store-refusals.ts';
import { valueVolumePath, volumeTroubles } from '#core/connection/value-volume.ts';

/** Large values as files of a volume, as Arpeggio's own workers store them (`io/values/volume/`). */
export const valueVolume = String.raw`
import errno, shutil, uuid

volume_path = env.get('ARPEGGIO_VALUES_PATH') or '${valueVolumePath}'
volume_troubles = json.loads('${JSON.stringify(volumeTroubles)}')


def volume_failure(error):
    trouble = volume_troubles.get(errno.errorcode.get(error.errno)) or {'says': 'does not work'}
    message = 'the volume of the PersistentVolumeClaim %s %s (%s)' % (value_store.netloc, trouble['says'], error)
    return StoreRefused(message) if trouble.get('isRefusal') else OSError(message)


def volume_folder(run):
    return os.path.join(volume_path, value_store.path.strip('/'), run)


def make_volume_folder(run):
    """Each pool may have a user of its own, and all of them store and delete values."""
    path = volume_path
    for part in value_store.path.split('/') + [run]:
        path = os.path.join(path, part)
        if not os.path.isdir(path):
            try:
                os.mkdir(path)
                os.chmod(path, 0o777)
            except OSError:  # Another worker was faster, or a share of SMB refuses to change rights.
                if not os.path.isdir(path):
                    raise


def ask_volume(method, name, content):
    run, path = name.split('/')[0], volume_folder(name)
    try:
        os.stat(volume_path)
        if method == 'PUT':
            make_volume_folder(run)
            write_whole(path, content)
        elif not os.path.exists(path):
            raise StoreRefused('it ${goneValue}')
        else:
            with open(path, 'rb') as file:
                return file.read()
    except OSError as error:
        raise volume_failure(error) from None


def write_whole(path, content):
    """A value gets its name only when it is whole."""
    unfinished = '%s.%s' % (path, uuid.uuid4())
    try:
        with open(unfinished, 'xb') as file:
            file.write(content)
            file.flush()
            os.fsync(file.fileno())
        os.rename(unfinished, path)
    except OSError:
        if os.path.exists(unfinished):
            os.remove(unfinished)
        raise


def delete_values(run):
    os.stat(volume_path)
    folder = volume_folder(run)
    shutil.rmtree(folder, ignore_errors=True)  # Another worker may delete the same.
    if os.path.exists(folder):
        os.rmdir(folder)  # Says why it is still there.


def sweep_volume(app):
    """Deletes the values that the operator has left to workers, because it does not mount their volumes."""
    left = given('resultKeyPrefix') + 'arp:values:left'
    while isinstance(app.backend, RedisBackend):
        try:
            for entry in iter(lambda: app.backend.client.srandmember(left), None):
                run = entry.decode().split(' ')[0]
                if is_run(run):
                    delete_values(run)
                app.backend.client.srem(left, entry)
        except Exception as error:
            print('large values that nobody needs could not be deleted, trying again: %s' % error, file=sys.stderr, flush=True)
        time.sleep(15)


def begin_sweep(sender=None, **_):
    if value_store.scheme == 'volume':
        threading.Thread(target=sweep_volume, args=(sender.app,), daemon=True).start()


worker_ready.connect(begin_sweep, weak=False)
`;
