# Outgoing HTTP: libcurl on one thread, behind an address check. E-mail on threads of its own.
find_package(CURL 7.88 REQUIRED)
mdash_add_library(mdash_net
    SOURCES addresspolicy.cpp egress.cpp mailer.cpp mailmessage.cpp namelookups.cpp outboundproxy.cpp redirect.cpp smtptransfer.cpp transfer.cpp
        accesstokens.cpp awssignature.cpp dialogue.cpp smtptokens.cpp transferqueue.cpp awsidentity.cpp awsresponse.cpp urlscope.cpp
    LINKS mdash_posix
    PRIVATE_LINKS mdash_config mdash_crypto mdash_work CURL::libcurl)
