FROM python:3.15-slim
WORKDIR /app
COPY requirements.txt .
RUN pip install --no-cache-dir -r requirements.txt
# With the model in the image, a pod starts without a download.
ENV MODEL=/model
RUN hf download sentence-transformers/all-MiniLM-L6-v2 --include '*.json' --include model.safetensors --local-dir $MODEL
COPY tasks.py store.py ./
COPY documents documents
COPY shards shards
