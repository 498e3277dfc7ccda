# Stands in for llama.cpp's image. The server and its libraries come from a volume at /llama.
FROM python:3.15-slim
ENV LLAMA_ARG_THREADS=1 OMP_NUM_THREADS=1
ENTRYPOINT ["/llama/bin/llama-server"]
