"""Downloads WEIGHTS_URL to /models/model.gguf. A persistent volume there saves later pods the download."""

import os
import socket
import urllib.request

PATH = '/models/model.gguf'

if not os.path.exists(PATH):
    socket.setdefaulttimeout(60)
    # The rename keeps an interrupted download from being taken for the model.
    partial = f'{PATH}.{socket.gethostname()}'
    urllib.request.urlretrieve(os.environ['WEIGHTS_URL'], partial)
    os.replace(partial, PATH)
