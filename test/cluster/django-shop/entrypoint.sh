set -e
export DJANGO_SETTINGS_MODULE=shop.settings
if [ -n "$SHOP_IGNORES_ARGUMENTS" ]; then exit 0; fi
python -m django migrate
exec $@
