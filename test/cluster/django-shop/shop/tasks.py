from celery import shared_task


@shared_task(bind=True, queue='mail')
def receipt(self):
    return self.request.delivery_info['routing_key']
