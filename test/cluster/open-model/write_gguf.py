"""Downloads a model of the Llama architecture with the tokenizer of SmolLM, and writes it as a GGUF file.

llama.cpp's converter script is in no package, and needs PyTorch. This uses the library `gguf`, as that script does.
"""

import json
import sys
from pathlib import Path

import gguf
import numpy as np
from huggingface_hub import hf_hub_download

repository, target = sys.argv[1], Path(sys.argv[2])
folder = target.parent / 'download'
for name in ('config.json', 'tokenizer.json', 'tokenizer_config.json', 'model.safetensors'):
    hf_hub_download(repository, name, local_dir=folder)
config = json.loads((folder / 'config.json').read_text())
tokenizer = json.loads((folder / 'tokenizer.json').read_text())
heads = {'q_proj': config['num_attention_heads'], 'k_proj': config['num_key_value_heads']}

writer = gguf.GGUFWriter(target, 'llama')
writer.add_block_count(config['num_hidden_layers'])
writer.add_context_length(config['max_position_embeddings'])
writer.add_embedding_length(config['hidden_size'])
writer.add_feed_forward_length(config['intermediate_size'])
writer.add_head_count(heads['q_proj'])
writer.add_head_count_kv(heads['k_proj'])
writer.add_layer_norm_rms_eps(config['rms_norm_eps'])
writer.add_rope_freq_base(config['rope_theta'])

tokens = sorted(tokenizer['model']['vocab'], key=tokenizer['model']['vocab'].get)
special = {each['content'] for each in tokenizer['added_tokens']}
writer.add_tokenizer_model('gpt2')
writer.add_tokenizer_pre('smollm')
writer.add_token_list(tokens)
writer.add_token_types([gguf.TokenType.CONTROL if each in special else gguf.TokenType.NORMAL for each in tokens])
gguf.SpecialVocab(folder, load_merges=True).add_to_gguf(writer)

content = np.memmap(folder / 'model.safetensors', mode='r')
start = 8 + int.from_bytes(content[:8], 'little')
tensors = json.loads(bytes(content[8:start]))
tensors.pop('__metadata__', None)
names = gguf.get_tensor_name_map(gguf.MODEL_ARCH.LLAMA, config['num_hidden_layers'])
for name, about in tensors.items():
    first, last = about['data_offsets']
    # A bfloat16 is the upper half of a float32.
    values = (content[start + first : start + last].view('<u2').astype('<u4') << 16).view('<f4').reshape(about['shape'])
    count = heads.get(name.split('.')[-2])
    if count:  # llama.cpp rotates adjacent pairs of a head's values, and Transformers its two halves.
        values = values.reshape(count, 2, -1, values.shape[1]).swapaxes(1, 2).reshape(values.shape)
    kind = gguf.GGMLQuantizationType.Q8_0 if values.ndim == 2 else gguf.GGMLQuantizationType.F32
    writer.add_tensor(names.get_name(name, ['.weight']), gguf.quantize(values, kind), raw_dtype=kind)

writer.write_header_to_file()
writer.write_kv_data_to_file()
writer.write_tensors_to_file()
writer.close()
