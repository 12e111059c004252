// metrics-dashboard-licence: the vendor's tool to generate keys and to issue, show and verify licences.
#include "issuer/issuercommands.h"

#include <QCoreApplication>
#include <QTextStream>

#include <sys/stat.h>

int main(int argc, char *argv[])
{
    const QCoreApplication application(argc, argv);
    umask(S_IRWXG | S_IRWXO); // the files written are private keys
    const auto text = mdash::runIssuer(QCoreApplication::arguments().mid(1));
    if (!text) {
        QTextStream(stderr) << "metrics-dashboard-licence: " << text.error().detail << '\n';
        return 1;
    }
    QTextStream(stdout) << *text << (text->endsWith(u'\n') ? "" : "\n");
    return 0;
}
