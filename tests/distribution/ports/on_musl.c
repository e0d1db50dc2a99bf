// Debian builds OpenSSL for glibc. musl lacks only these of the functions that it calls: the
// fortified variants of common functions, and ucontext, which only OpenSSL's coroutines use.
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <syslog.h>

void* __memcpy_chk(void* to, const void* from, size_t size, size_t room) {
  if (size > room) abort();
  return memcpy(to, from, size);
}

void* __memset_chk(void* to, int byte, size_t size, size_t room) {
  if (size > room) abort();
  return memset(to, byte, size);
}

char* __strcat_chk(char* to, const char* from, size_t room) {
  if (strlen(to) + strlen(from) >= room) abort();
  return strcat(to, from);
}

long __fdelt_chk(long descriptor) {
  if (descriptor < 0 || descriptor >= 1024) abort();
  return descriptor / (8 * (long)sizeof(long));
}

int __vfprintf_chk(FILE* to, int flag, const char* format, va_list values) {
  (void)flag;
  return vfprintf(to, format, values);
}

int __fprintf_chk(FILE* to, int flag, const char* format, ...) {
  va_list values;
  va_start(values, format);
  const int written = __vfprintf_chk(to, flag, format, values);
  va_end(values);
  return written;
}

void __syslog_chk(int priority, int flag, const char* format, ...) {
  va_list values;
  (void)flag;
  va_start(values, format);
  vsyslog(priority, format, values);
  va_end(values);
}

int getcontext(void* context) {
  (void)context;
  return -1;  // unsupported; OpenSSL works without it
}
int setcontext(const void* context) {
  (void)context;
  abort();
}
void makecontext(void* context, void (*run)(void), int count, ...) {
  (void)context, (void)run, (void)count;
  abort();
}
