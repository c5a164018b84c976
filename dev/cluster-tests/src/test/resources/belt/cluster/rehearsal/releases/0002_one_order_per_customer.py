from django.db import migrations, models


class Migration(migrations.Migration):
    """Fails halfway if a customer has ordered twice, and then leaves a column name that the earlier code does not know."""

    atomic = False
    dependencies = [("shop", "0001_initial")]
    operations = [
        migrations.AlterField("Order", "email", models.TextField(db_column="customer")),
        migrations.AlterField("Order", "email", models.TextField(db_column="customer", unique=True)),
    ]
